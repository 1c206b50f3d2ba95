package dev.keelson.orchestrator.scheduler.profile;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the settings of a configuration that have no effect. Each call uses its own instance. */
final class IgnoredSettings {
  private static final Set<String> FIELDS = Set.of("apiVersion", "kind", "leaderElection", "clientConnection",
      "percentageOfNodesToScore", "podInitialBackoffSeconds", "podMaxBackoffSeconds", "profiles");

  /** The arguments that {@link PluginArguments} reads, by plugin. */
  private static final Map<String, Set<String>> ARGUMENTS = Map.of(
      "NodeResourcesFit", Set.of("ignoredResources", "ignoredResourceGroups", "scoringStrategy"),
      "NodeResourcesBalancedAllocation", Set.of("resources"),
      "PodTopologySpread", Set.of("defaultingType", "defaultConstraints"),
      "VolumeBinding", Set.of("bindTimeoutSeconds"),
      "DynamicResources", Set.of("filterTimeout", "bindingTimeout"),
      "NodeAffinity", Set.of("addedAffinity"),
      "InterPodAffinity", Set.of("hardPodAffinityWeight", "ignorePreferredTermsOfExistingPods"));

  private static final Set<String> ALWAYS_ON = Set.of("SchedulingGates", "PrioritySort", "DefaultBinder");

  private final List<String> warnings = new ArrayList<>();

  private IgnoredSettings() {}

  /** Returns a warning for each ignored setting. */
  static List<String> of(JsonNode file) {
    var found = new IgnoredSettings();
    found.checkFields("", file, FIELDS);
    found.checkFields("leaderElection.", file.path("leaderElection"), Set.of("leaderElect"));
    found.checkFields("clientConnection.", file.path("clientConnection"), Set.of("kubeconfig"));
    file.path("profiles").forEach(found::profile);
    return found.warnings.stream().distinct().toList();
  }

  private void profile(JsonNode profile) {
    checkFields("profiles.", profile, Set.of("schedulerName", "percentageOfNodesToScore", "plugins", "pluginConfig"));
    checkFields("plugins.", profile.path("plugins"), Set.of("multiPoint", "filter", "score", "postFilter"));
    profile.at("/plugins/multiPoint/disabled").findValuesAsText("name").stream().filter(ALWAYS_ON::contains)
        .forEach(plugin -> warnings.add("disabling " + plugin + " is ignored: this plugin is always enabled"));
    profile.path("pluginConfig").forEach(each -> arguments(each.path("name").asText(), each.path("args")));
  }

  private void arguments(String plugin, JsonNode arguments) {
    for (var name : unusedFields(arguments, Set.of("apiVersion", "kind"))) {
      var ignored = "the argument \"" + name + "\" of " + plugin + " is ignored: ";
      if (plugin.equals("VolumeBinding") && name.equals("shape")) {
        warnings.add(ignored + "nodes are not scored by storage capacity");
      } else if (!ARGUMENTS.getOrDefault(plugin, Set.of()).contains(name)) {
        warnings.add(ignored + "it is unknown or not supported");
      } else if (name.equals("defaultConstraints") && !arguments.path("defaultingType").asText().equals("List")) {
        warnings.add(ignored + "set defaultingType to List");
      }
    }
    checkFields("scoringStrategy.", arguments.path("scoringStrategy"),
        Set.of("type", "resources", "requestedToCapacityRatio"));
    arguments.path("defaultConstraints").forEach(rule -> checkFields("defaultConstraints.", rule,
        Set.of("topologyKey", "maxSkew", "whenUnsatisfiable", "minDomains", "nodeAffinityPolicy", "nodeTaintsPolicy")));
  }

  private void checkFields(String path, JsonNode object, Set<String> used) {
    unusedFields(object, used)
        .forEach(name -> warnings.add("the field \"" + path + name + "\" is ignored: it is unknown or not supported"));
  }

  /** Returns the names of the unused fields that have a non-empty value. */
  private static List<String> unusedFields(JsonNode object, Set<String> used) {
    return object.propertyStream()
        .filter(field -> !field.getValue().isEmpty() || !field.getValue().asText("").isEmpty())
        .map(Map.Entry::getKey).filter(name -> !used.contains(name)).toList();
  }
}
