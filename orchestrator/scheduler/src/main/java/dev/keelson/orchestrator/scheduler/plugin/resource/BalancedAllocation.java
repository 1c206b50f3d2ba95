package dev.keelson.orchestrator.scheduler.plugin.resource;

import dev.keelson.orchestrator.scheduler.plugin.Score;
import dev.keelson.orchestrator.scheduler.plugin.Scores;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.node.Resources;
import java.util.Arrays;
import java.util.List;

/** Prefers nodes whose resources would be used evenly. */
public final class BalancedAllocation implements Score {
  private final List<WeightedResource> resources;

  public BalancedAllocation(List<WeightedResource> resources) {
    this.resources = List.copyOf(resources);
  }

  @Override
  public String name() {
    return "NodeResourcesBalancedAllocation";
  }

  /** Skips pods without requests. They do not change the balance, so all would go to the same node. */
  @Override
  public long[] of(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
    var requests = pod.demand().requests();
    return resources.stream().allMatch(resource -> requests.amount(resource.name()) == 0)
        ? Scores.skip()
        : Scores.each(feasible, node -> score(requests, node));
  }

  /** Returns 100 minus the standard deviation of the resources' utilization, in percent. */
  private long score(Resources podRequests, NodeInfo node) {
    var fractions = new double[resources.size()];
    var count = 0;
    for (var resource : resources) {
      var all = node.facts().allocatable().amount(resource.name());
      if (all > 0) {
        var used = node.requested().amount(resource.name()) + podRequests.amount(resource.name());
        fractions[count++] = Math.min(1, (double) used / all);
      }
    }
    return (long) ((1 - deviation(fractions, count)) * Score.MAX_SCORE);
  }

  private static double deviation(double[] fractions, int count) {
    if (count <= 2) {
      // For two values, this avoids the rounding errors of the general formula.
      return count < 2 ? 0 : Math.abs(fractions[0] - fractions[1]) / 2;
    }
    var mean = Arrays.stream(fractions, 0, count).sum() / count;
    var squares = Arrays.stream(fractions, 0, count).map(each -> (each - mean) * (each - mean)).sum();
    return Math.sqrt(squares / count);
  }
}
