package dev.keelson.orchestrator.scheduler.profile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.scheduler.plugin.device.DynamicResources;
import dev.keelson.orchestrator.scheduler.plugin.resource.FitScore;
import dev.keelson.orchestrator.scheduler.plugin.resource.FitScore.RequestedToCapacityRatio;
import dev.keelson.orchestrator.scheduler.plugin.resource.NodeResourcesFit;
import dev.keelson.orchestrator.scheduler.plugin.resource.WeightedResource;
import dev.keelson.orchestrator.scheduler.plugin.topology.InterPodAffinity;
import dev.keelson.orchestrator.scheduler.plugin.topology.PodTopologySpread;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeBinding;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeAffinityTerms;
import dev.keelson.orchestrator.scheduler.snapshot.read.ConstraintReader;
import dev.keelson.orchestrator.types.kubescheduler.v1.DynamicResourcesArgs;
import dev.keelson.orchestrator.types.kubescheduler.v1.InterPodAffinityArgs;
import dev.keelson.orchestrator.types.kubescheduler.v1.NodeAffinityArgs;
import dev.keelson.orchestrator.types.kubescheduler.v1.NodeResourcesBalancedAllocationArgs;
import dev.keelson.orchestrator.types.kubescheduler.v1.NodeResourcesFitArgs;
import dev.keelson.orchestrator.types.kubescheduler.v1.PluginConfig;
import dev.keelson.orchestrator.types.kubescheduler.v1.PodTopologySpreadArgs;
import dev.keelson.orchestrator.types.kubescheduler.v1.ResourceSpec;
import dev.keelson.orchestrator.types.kubescheduler.v1.ScoringStrategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments of plugins from a profile's {@code pluginConfig}, with kube-scheduler's defaults. */
final class PluginArguments {
  private final Map<String, JsonNode> byPlugin;

  private PluginArguments(Map<String, JsonNode> byPlugin) {
    this.byPlugin = byPlugin;
  }

  static PluginArguments of(List<PluginConfig> pluginConfig) {
    var byPlugin = new HashMap<String, JsonNode>();
    pluginConfig.forEach(each -> byPlugin.put(each.name(), each.args()));
    return new PluginArguments(byPlugin);
  }

  private JsonNode args(String plugin) {
    return byPlugin.getOrDefault(plugin, MissingNode.getInstance());
  }

  NodeResourcesFit fit() {
    var arguments = NodeResourcesFitArgs.of(args("NodeResourcesFit"));
    var ignored = new HashSet<>(arguments.ignoredResources());
    ignored.addAll(arguments.ignoredResourceGroups());
    return new NodeResourcesFit(ignored, score(arguments.scoringStrategy()));
  }

  private static FitScore score(ScoringStrategy strategy) {
    var resources = resources(strategy.resources());
    return switch (strategy.hasType() ? strategy.type() : "LeastAllocated") {
      case "LeastAllocated" -> new FitScore.LeastAllocated(resources);
      case "MostAllocated" -> new FitScore.MostAllocated(resources);
      case "RequestedToCapacityRatio" -> new RequestedToCapacityRatio(resources, shape(strategy));
      default -> throw new BadConfiguration("scoringStrategy.type", "Unsupported value: \"" + strategy.type() + "\"");
    };
  }

  private static List<RequestedToCapacityRatio.Point> shape(ScoringStrategy strategy) {
    var points = new ArrayList<RequestedToCapacityRatio.Point>();
    for (var point : strategy.requestedToCapacityRatio().shape()) {
      var utilization = point.utilization();
      if (!points.isEmpty() && points.getLast().utilizationPercent() >= utilization) {
        throw new BadConfiguration("shape", "utilization values must be sorted in increasing order");
      }
      points.add(new RequestedToCapacityRatio.Point(utilization, point.score()));
    }
    if (points.isEmpty()) {
      throw new BadConfiguration("shape", "at least one point must be specified");
    }
    return List.copyOf(points);
  }

  private static List<WeightedResource> resources(List<ResourceSpec> specs) {
    return specs.isEmpty() ? WeightedResource.DEFAULTS
        : specs.stream().map(each -> new WeightedResource(each.name(), Math.max(1, (int) each.weight()))).toList();
  }

  List<WeightedResource> balanced() {
    return resources(NodeResourcesBalancedAllocationArgs.of(args("NodeResourcesBalancedAllocation")).resources());
  }

  PodTopologySpread spread() {
    var arguments = PodTopologySpreadArgs.of(args("PodTopologySpread"));
    if (!arguments.defaultingType().equals("List")) {
      return new PodTopologySpread(PodTopologySpread.SYSTEM_DEFAULTS, true);
    }
    var rules = arguments.defaultConstraints().stream().map(rule -> ConstraintReader.spread(rule, Optional.empty()));
    return new PodTopologySpread(rules.toList(), false);
  }

  VolumeBinding volumeBinding() {
    // Read from the JSON, because the error message quotes a value of any type.
    var seconds = args("VolumeBinding").path("bindTimeoutSeconds");
    if (seconds.isMissingNode() || seconds.isNull()) {
      return new VolumeBinding(VolumeBinding.DEFAULT_TIMEOUT);
    }
    if (!seconds.isIntegralNumber() || !seconds.canConvertToInt() || seconds.asInt() < 0) {
      throw new BadConfiguration("bindTimeoutSeconds",
          "Invalid value: " + seconds + ": must be a number of seconds from 0 to " + Integer.MAX_VALUE);
    }
    return new VolumeBinding(Duration.ofSeconds(seconds.asInt()));
  }

  DynamicResources devices() {
    var arguments = DynamicResourcesArgs.of(args("DynamicResources"));
    return new DynamicResources(
        duration("filterTimeout", arguments.filterTimeout(), "10s", Duration.ZERO, "must be zero or positive"),
        duration("bindingTimeout", arguments.bindingTimeout(), "10m", Duration.ofSeconds(1),
            "must be at least 1 second"));
  }

  private static Duration duration(String field, Optional<String> given, String fallback, Duration minimum,
      String rule) {
    var text = given.orElse(fallback);
    var invalid = "Invalid value: \"" + text + "\": ";
    var duration = GoDuration.tryParse(text)
        .orElseThrow(() -> new BadConfiguration(field, invalid + "must be a duration such as " + fallback));
    if (duration.compareTo(minimum) < 0) {
      throw new BadConfiguration(field, invalid + rule);
    }
    return duration;
  }

  NodeAffinityTerms addedAffinity() {
    return ConstraintReader.nodeAffinity(NodeAffinityArgs.of(args("NodeAffinity")).addedAffinity());
  }

  int hardPodAffinityWeight() {
    return InterPodAffinityArgs.of(args("InterPodAffinity")).hardPodAffinityWeight()
        .orElse(InterPodAffinity.HARD_WEIGHT);
  }

  boolean honorsExistingPreferences() {
    return !InterPodAffinityArgs.of(args("InterPodAffinity")).ignorePreferredTermsOfExistingPods();
  }
}
