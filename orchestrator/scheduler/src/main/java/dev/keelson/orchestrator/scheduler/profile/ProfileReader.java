package dev.keelson.orchestrator.scheduler.profile;

import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.Profile;
import dev.keelson.orchestrator.scheduler.plugin.Profile.WeightedScore;
import dev.keelson.orchestrator.types.kubescheduler.v1.KubeSchedulerProfile;
import dev.keelson.orchestrator.types.kubescheduler.v1.PluginSet;
import dev.keelson.orchestrator.types.kubescheduler.v1.Plugins;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads one profile. The plugins of each extension point are the defaults, changed first by {@code multiPoint} and then
 * by the settings of the point itself.
 */
final class ProfileReader {
  private static final String ALL_PLUGINS = "*";

  private final KubeSchedulerProfile profile;
  private final PluginArguments arguments;

  private ProfileReader(KubeSchedulerProfile profile) {
    this.profile = profile;
    this.arguments = PluginArguments.of(profile.pluginConfig());
  }

  /** Reads a profile. {@code nodesPercent} applies unless the profile sets its own percentage. */
  static Profile read(KubeSchedulerProfile profile, String schedulerName, int nodesPercent) {
    return new ProfileReader(profile).read(schedulerName, nodesPercent);
  }

  private Profile read(String schedulerName, int nodesPercent) {
    var filters = new ArrayList<Filter>();
    enabledAt(Plugins.FILTER_FIELD).keySet().forEach(plugin ->
        plugin.filter().ifPresent(filter -> filters.add(filter.apply(arguments))));
    var scores = new ArrayList<WeightedScore>();
    enabledAt(Plugins.SCORE_FIELD).forEach((plugin, weight) ->
        plugin.score().ifPresent(score -> scores.add(new WeightedScore(score.apply(arguments), weight))));
    var preempts = enabledAt(Plugins.POST_FILTER_FIELD).containsKey(Plugin.DEFAULT_PREEMPTION);
    return new Profile(schedulerName, filters, scores,
        profile.percentageOfNodesToScore().orElse(nodesPercent), preempts);
  }

  /** Returns the plugins that a profile enables at an extension point, with their weights. */
  static Map<Plugin, Integer> plugins(KubeSchedulerProfile profile, String point) {
    return new ProfileReader(profile).enabledAt(point);
  }

  private Map<Plugin, Integer> enabledAt(String point) {
    var weights = new TreeMap<Plugin, Integer>(Plugin.ORDER);
    Plugin.ALL.forEach(plugin -> weights.put(plugin, plugin.weight()));
    applyOverrides(weights, Plugins.MULTI_POINT_FIELD);
    applyOverrides(weights, point);
    return weights;
  }

  private void applyOverrides(Map<Plugin, Integer> weights, String point) {
    var configured = PluginSet.of(profile.plugins().json().path(point));
    for (var each : configured.disabled()) {
      if (each.name().equals(ALL_PLUGINS)) {
        weights.clear();
      } else {
        weights.remove(plugin(each.name(), point));
      }
    }
    for (var each : configured.enabled()) {
      var plugin = plugin(each.name(), point);
      weights.put(plugin, each.weight().orElse(Math.max(1, plugin.weight())));
    }
  }

  private static Plugin plugin(String name, String point) {
    return Plugin.of(name)
        .orElseThrow(() -> new BadConfiguration("plugins." + point, "plugin \"" + name + "\" does not exist"));
  }
}
