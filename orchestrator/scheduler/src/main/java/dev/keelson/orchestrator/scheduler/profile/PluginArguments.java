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
import dev.keelson.orchestrator.scheduler.snapshot.SpreadRule;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeAffinityTerms;
import dev.keelson.orchestrator.scheduler.snapshot.read.ConstraintReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The arguments of plugins from a profile's {@code pluginConfig}, with kube-scheduler's defaults. */
final class PluginArguments {
  private final Map<String, JsonNode> byPlugin;

  private PluginArguments(Map<String, JsonNode> byPlugin) {
    this.byPlugin = byPlugin;
  }

  static PluginArguments of(JsonNode pluginConfig) {
    var byPlugin = new HashMap<String, JsonNode>();
    pluginConfig.forEach(each -> byPlugin.put(each.path("name").asText(""), each.path("args")));
    return new PluginArguments(byPlugin);
  }

  private JsonNode of(String plugin) {
    return byPlugin.getOrDefault(plugin, MissingNode.getInstance());
  }

  NodeResourcesFit fit() {
    var arguments = of("NodeResourcesFit");
    return new NodeResourcesFit(ignored(arguments), score(arguments.path("scoringStrategy")));
  }

  private static Set<String> ignored(JsonNode arguments) {
    var ignored = new HashSet<String>();
    arguments.path("ignoredResources").forEach(each -> ignored.add(each.asText()));
    arguments.path("ignoredResourceGroups").forEach(each -> ignored.add(each.asText()));
    return ignored;
  }

  private static FitScore score(JsonNode strategy) {
    var resources = resources(strategy);
    return switch (strategy.path("type").asText("LeastAllocated")) {
      case "LeastAllocated" -> new FitScore.LeastAllocated(resources);
      case "MostAllocated" -> new FitScore.MostAllocated(resources);
      case "RequestedToCapacityRatio" -> new RequestedToCapacityRatio(resources, shape(strategy));
      default -> throw new BadConfiguration("scoringStrategy.type", "Unsupported value: \""
          + strategy.path("type").asText() + "\"");
    };
  }

  private static List<RequestedToCapacityRatio.Point> shape(JsonNode strategy) {
    var points = new ArrayList<RequestedToCapacityRatio.Point>();
    for (var point : strategy.path("requestedToCapacityRatio").path("shape")) {
      var utilization = point.path("utilization").asLong();
      if (!points.isEmpty() && points.getLast().utilizationPercent() >= utilization) {
        throw new BadConfiguration("shape", "utilization values must be sorted in increasing order");
      }
      points.add(new RequestedToCapacityRatio.Point(utilization, point.path("score").asLong()));
    }
    if (points.isEmpty()) {
      throw new BadConfiguration("shape", "at least one point must be specified");
    }
    return List.copyOf(points);
  }

  private static List<WeightedResource> resources(JsonNode holder) {
    var resources = new ArrayList<WeightedResource>();
    holder.path("resources").forEach(each ->
        resources.add(new WeightedResource(each.path("name").asText(""), Math.max(1, each.path("weight").asInt(1)))));
    return resources.isEmpty() ? WeightedResource.USUAL : List.copyOf(resources);
  }

  List<WeightedResource> balanced() {
    return resources(of("NodeResourcesBalancedAllocation"));
  }

  PodTopologySpread spread() {
    var arguments = of("PodTopologySpread");
    if (!arguments.path("defaultingType").asText("System").equals("List")) {
      return new PodTopologySpread(PodTopologySpread.SYSTEM_DEFAULTS, true);
    }
    var rules = new ArrayList<SpreadRule>();
    for (var rule : arguments.path("defaultConstraints")) {
      rules.add(new SpreadRule(rule.path("topologyKey").asText(""), rule.path("maxSkew").asInt(1),
          rule.path("whenUnsatisfiable").asText("").equals("DoNotSchedule"), Optional.empty(),
          rule.path("minDomains").asInt(1), !rule.path("nodeAffinityPolicy").asText().equals("Ignore"),
          rule.path("nodeTaintsPolicy").asText().equals("Honor")));
    }
    return new PodTopologySpread(rules, false);
  }

  VolumeBinding volumeBinding() {
    var seconds = of("VolumeBinding").path("bindTimeoutSeconds");
    if (seconds.isMissingNode() || seconds.isNull()) {
      return new VolumeBinding(VolumeBinding.USUAL_TIMEOUT);
    }
    if (!seconds.isIntegralNumber() || !seconds.canConvertToInt() || seconds.asInt() < 0) {
      throw new BadConfiguration("bindTimeoutSeconds",
          "Invalid value: " + seconds + ": must be a number of seconds from 0 to " + Integer.MAX_VALUE);
    }
    return new VolumeBinding(Duration.ofSeconds(seconds.asInt()));
  }

  DynamicResources devices() {
    return new DynamicResources(duration("filterTimeout", "10s", Duration.ZERO, "must be zero or positive"),
        duration("bindingTimeout", "10m", Duration.ofSeconds(1), "must be at least 1 second"));
  }

  private Duration duration(String field, String usual, Duration least, String rule) {
    var text = of("DynamicResources").path(field).asText(usual);
    var invalid = "Invalid value: \"" + text + "\": ";
    var duration = GoDuration.find(text)
        .orElseThrow(() -> new BadConfiguration(field, invalid + "must be a duration such as " + usual));
    if (duration.compareTo(least) < 0) {
      throw new BadConfiguration(field, invalid + rule);
    }
    return duration;
  }

  NodeAffinityTerms addedAffinity() {
    return ConstraintReader.nodeAffinity(of("NodeAffinity").path("addedAffinity"));
  }

  int hardPodAffinityWeight() {
    return of("InterPodAffinity").path("hardPodAffinityWeight").asInt(InterPodAffinity.HARD_WEIGHT);
  }

  boolean heedsPreferencesOfOthers() {
    return !of("InterPodAffinity").path("ignorePreferredTermsOfExistingPods").asBoolean(false);
  }
}
