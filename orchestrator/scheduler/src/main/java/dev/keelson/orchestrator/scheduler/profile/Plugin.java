package dev.keelson.orchestrator.scheduler.profile;

import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.Score;
import dev.keelson.orchestrator.scheduler.plugin.node.NodeAffinity;
import dev.keelson.orchestrator.scheduler.plugin.node.NodeDeclaredFeatures;
import dev.keelson.orchestrator.scheduler.plugin.node.NodeName;
import dev.keelson.orchestrator.scheduler.plugin.node.NodePorts;
import dev.keelson.orchestrator.scheduler.plugin.node.NodeUnschedulable;
import dev.keelson.orchestrator.scheduler.plugin.node.TaintToleration;
import dev.keelson.orchestrator.scheduler.plugin.resource.BalancedAllocation;
import dev.keelson.orchestrator.scheduler.plugin.resource.ImageLocality;
import dev.keelson.orchestrator.scheduler.plugin.topology.InterPodAffinity;
import dev.keelson.orchestrator.scheduler.plugin.volume.NodeVolumeLimits;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeRestrictions;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeZone;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A plugin that profiles can name.
 *
 * @param weight the default weight of its score
 */
record Plugin(
    String name, Optional<Function<PluginArguments, Filter>> filter, int weight,
    Optional<Function<PluginArguments, Score>> score) {
  static final Plugin DEFAULT_PREEMPTION = nameOnly("DefaultPreemption");

  /** All plugins, in the order in which they run (kube-scheduler's default multiPoint). */
  static final List<Plugin> ALL = List.of(
      nameOnly("SchedulingGates"),
      nameOnly("PrioritySort"),
      filter("NodeUnschedulable", _ -> new NodeUnschedulable()),
      filter("NodeName", _ -> new NodeName()),
      filterAndScore("TaintToleration", _ -> new TaintToleration(), 3, _ -> new TaintToleration()),
      filterAndScore("NodeAffinity", Plugin::nodeAffinity, 2, Plugin::nodeAffinity),
      filter("NodePorts", _ -> new NodePorts()),
      filterAndScore("NodeResourcesFit", PluginArguments::fit, 1, PluginArguments::fit),
      filter("VolumeRestrictions", _ -> new VolumeRestrictions()),
      filter("NodeVolumeLimits", _ -> new NodeVolumeLimits()),
      filter("VolumeBinding", PluginArguments::volumeBinding),
      filter("VolumeZone", _ -> new VolumeZone()),
      filterAndScore("PodTopologySpread", PluginArguments::spread, 2, PluginArguments::spread),
      filterAndScore("InterPodAffinity", Plugin::interPodAffinity, 2, Plugin::interPodAffinity),
      filterAndScore("DynamicResources", PluginArguments::devices, 2, PluginArguments::devices),
      filter("NodeDeclaredFeatures", _ -> new NodeDeclaredFeatures()),
      DEFAULT_PREEMPTION,
      score("NodeResourcesBalancedAllocation", 1, arguments -> new BalancedAllocation(arguments.balanced())),
      score("ImageLocality", 1, _ -> new ImageLocality()),
      nameOnly("DefaultBinder"));

  static final Comparator<Plugin> ORDER = Comparator.comparingInt(ALL::indexOf);

  /** Declares a plugin that a configuration may name, but that is neither a filter nor a score. */
  private static Plugin nameOnly(String name) {
    return new Plugin(name, Optional.empty(), 0, Optional.empty());
  }

  private static Plugin filter(String name, Function<PluginArguments, Filter> filter) {
    return new Plugin(name, Optional.of(filter), 0, Optional.empty());
  }

  private static Plugin score(String name, int weight, Function<PluginArguments, Score> score) {
    return new Plugin(name, Optional.empty(), weight, Optional.of(score));
  }

  private static Plugin filterAndScore(
      String name, Function<PluginArguments, Filter> filter, int weight, Function<PluginArguments, Score> score) {
    return new Plugin(name, Optional.of(filter), weight, Optional.of(score));
  }

  private static NodeAffinity nodeAffinity(PluginArguments arguments) {
    return new NodeAffinity(arguments.addedAffinity());
  }

  private static InterPodAffinity interPodAffinity(PluginArguments arguments) {
    return new InterPodAffinity(arguments.hardPodAffinityWeight(), arguments.honorsExistingPreferences());
  }

  static Optional<Plugin> of(String name) {
    return ALL.stream().filter(each -> each.name.equals(name)).findFirst();
  }
}
