package dev.keelson.orchestrator.scheduler.profile;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.kubescheduler.v1.KubeSchedulerConfiguration;
import dev.keelson.orchestrator.types.kubescheduler.v1.KubeSchedulerProfile;
import dev.keelson.orchestrator.types.kubescheduler.v1.PluginConfig;
import java.util.LinkedHashSet;
import java.util.Map;

/** Builds the {@code /configz} response: the settings that apply, with the names of kube-scheduler's own fields. */
public final class Configz {
  private Configz() {}

  /**
   * Describes a configuration.
   *
   * @param file the file's content, as written
   * @param election the settings of the leader election
   */
  public static ObjectNode of(
      KubeSchedulerConfiguration file, SchedulerConfiguration configuration, ObjectNode election) {
    var converted = KubeSchedulerConfiguration.of(Coercion.of(file));
    var response = JsonNodeFactory.instance.objectNode();
    var shown = response.putObject("componentconfig");
    shown.set("LeaderElection", election);
    shown.putObject("ClientConnection").put("Kubeconfig", configuration.kubeconfig().orElse(""));
    shown.put("PercentageOfNodesToScore", converted.percentageOfNodesToScore().orElse(0))
        .put("PodInitialBackoffSeconds", configuration.backoffMin().toSeconds())
        .put("PodMaxBackoffSeconds", configuration.backoffMax().toSeconds());
    var profiles = shown.putArray("Profiles");
    configuration.profiles().keySet().forEach(name -> describe(profiles.addObject(), name, profile(file, name)));
    return response;
  }

  private static KubeSchedulerProfile profile(KubeSchedulerConfiguration file, String name) {
    return file.profiles().json().valueStream().map(KubeSchedulerProfile::of)
        .filter(profile -> profile.schedulerName().orElse(SchedulerConfiguration.DEFAULT_NAME).equals(name))
        .findFirst().orElse(KubeSchedulerProfile.ABSENT);
  }

  /** Repeats the percentage and the arguments as they were written. */
  private static void describe(ObjectNode shown, String name, KubeSchedulerProfile profile) {
    shown.put("SchedulerName", name).set("PercentageOfNodesToScore", profile.json().get("percentageOfNodesToScore"));
    var plugins = shown.putObject("Plugins");
    var points = new LinkedHashSet<String>();
    points.add("multiPoint");
    profile.plugins().json().fieldNames().forEachRemaining(points::add);
    points.forEach(point -> list(plugins.putObject(capitalize(point)).putArray("Enabled"),
        ProfileReader.plugins(KubeSchedulerProfile.of(Coercion.of(profile)), point)));
    var arguments = shown.putArray("PluginConfig");
    profile.pluginConfig().json().valueStream().map(PluginConfig::of).forEach(each ->
        arguments.addObject().put("Name", each.name()).set("Args", each.args()));
  }

  private static void list(ArrayNode enabled, Map<Plugin, Integer> weights) {
    weights.forEach((plugin, weight) -> enabled.addObject().put("Name", plugin.name()).put("Weight", weight));
  }

  private static String capitalize(String point) {
    return Character.toUpperCase(point.charAt(0)) + point.substring(1);
  }
}
