package dev.keelson.orchestrator.scheduler.plugin.resource;

import dev.keelson.orchestrator.scheduler.plugin.Score;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodDemand;
import java.util.List;

/** Scores nodes by how full they would be (NodeResourcesFit's scoringStrategy). */
public sealed interface FitScore {
  List<WeightedResource> resources();

  /** Scores one resource from 0 to 100. */
  long of(long used, long capacity);

  record LeastAllocated(List<WeightedResource> resources) implements FitScore {
    @Override
    public long of(long used, long capacity) {
      return used > capacity ? 0 : (capacity - used) * Score.MAX_SCORE / capacity;
    }
  }

  record MostAllocated(List<WeightedResource> resources) implements FitScore {
    @Override
    public long of(long used, long capacity) {
      return Math.min(used, capacity) * Score.MAX_SCORE / capacity;
    }
  }

  /** A piecewise linear function from utilization in percent to a score of 0 to 10, which is scaled to 100. */
  record RequestedToCapacityRatio(List<WeightedResource> resources, List<Point> shape) implements FitScore {
    private static final long SCALE = Score.MAX_SCORE / 10;

    public record Point(long utilizationPercent, long score) {}

    @Override
    public boolean isShaped() {
      return true;
    }

    @Override
    public long of(long used, long capacity) {
      return interpolate(used > capacity ? 100 : used * 100 / capacity);
    }

    private long interpolate(long percent) {
      for (var i = 0; i < shape.size(); i++) {
        var right = shape.get(i);
        if (percent <= right.utilizationPercent()) {
          return i == 0 ? right.score() * SCALE : between(shape.get(i - 1), right, percent);
        }
      }
      return shape.getLast().score() * SCALE;
    }

    private static long between(Point left, Point right, long percent) {
      return left.score() * SCALE + (right.score() - left.score()) * SCALE
          * (percent - left.utilizationPercent()) / (right.utilizationPercent() - left.utilizationPercent());
    }
  }

  /** Whether resources with a score of 0 are left out of the mean, and the mean is rounded. */
  default boolean isShaped() {
    return false;
  }

  /** The weighted mean over the resources that the node has. */
  default long of(PodDemand demand, NodeInfo node) {
    var sum = 0L;
    var weights = 0L;
    for (var resource : resources()) {
      var name = resource.name();
      var capacity = node.facts().allocatable().amount(name);
      var podRequest = demand.scoring().amount(name);
      if (capacity == 0 || (podRequest == 0 && name.indexOf('/') >= 0)) {
        // Skip resources that the node lacks, and extended ones that the pod does not request.
        continue;
      }
      var score = of(node.scoring().amount(name) + podRequest, capacity);
      if (!isShaped() || score > 0) {
        sum += score * resource.weight();
        weights += resource.weight();
      }
    }
    if (weights == 0) {
      return 0;
    }
    return isShaped() ? Math.round((double) sum / weights) : sum / weights;
  }
}
