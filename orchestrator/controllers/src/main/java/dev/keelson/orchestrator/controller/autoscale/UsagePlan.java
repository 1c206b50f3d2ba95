package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes the number of pods that leads to the target usage (kubernetes' ReplicaCalculator). Pods without measurements
 * are assumed to have the usage that changes least: the target usage when scaling down, none when scaling up. One
 * controller worker uses an instance, once.
 */
final class UsagePlan {
  private final String resource;
  private final String container;
  private final Target target;
  private final Tolerance tolerance;
  private final Map<String, Long> used = new LinkedHashMap<>();
  private final Map<String, Long> requested = new LinkedHashMap<>();

  /**
   * The proposed replica count, with the usage behind it.
   *
   * @param percent the usage in percent of the requests; 0 unless the target is a utilization
   * @param averageMilli the average usage of the measured pods
   */
  record Proposal(int replicas, int percent, long averageMilli) {}

  /** No replica count can be computed from the metrics. */
  static final class MetricUnavailable extends RuntimeException {
    MetricUnavailable(String message) {
      super(message, null, false, false);
    }
  }

  /** @param container the container to measure; empty for the whole pod */
  UsagePlan(String resource, String container, Target target, Tolerance tolerance) {
    this.resource = resource;
    this.container = container;
    this.target = target;
    this.tolerance = tolerance;
  }

  /**
   * Proposes a replica count.
   *
   * @param measured the usage by pod name
   * @throws Unknown if there are no usable measurements
   */
  Proposal propose(int current, List<Pod> pods, Map<String, UsageSample> measured, Instant now) {
    if (pods.isEmpty()) {
      throw new MetricUnavailable("no pods returned by selector while calculating replica count");
    }
    var groups = PodGroups.of(pods, measured, resource, now);
    for (var pod : groups.ready()) {
      var name = pod.name();
      Optional.ofNullable(measured.get(name)).ifPresent(sample -> used.put(name, sample.milli()));
    }
    if (used.isEmpty()) {
      throw new MetricUnavailable("did not receive metrics for targeted pods (pods might be unready)");
    }
    if (target instanceof Target.Utilization) {
      pods.forEach(pod -> requested.put(pod.name(), requested(pod)));
    }
    double ratio = ratio();
    long average = averageMilli();
    var proposal = new Proposal(current, percent(), average);
    boolean starting = ratio > 1 && !groups.unready().isEmpty();
    if (!starting && groups.missing().isEmpty()) {
      return tolerance.covers(ratio)
          ? proposal : new Proposal(roundUp(ratio * groups.ready().size()), percent(), average);
    }
    if (ratio < 1) {
      groups.missing().forEach(pod -> used.put(pod.name(), assumedUsage(pod)));
    } else if (ratio > 1) {
      groups.missing().forEach(pod -> used.put(pod.name(), 0L));
    }
    if (starting) {
      groups.unready().forEach(pod -> used.put(pod.name(), 0L));
    }
    return new Proposal(conservative(current, ratio, ratio()), proposal.percent(), average);
  }

  /** Keeps the current count if the assumed usage reverses the direction or is within the tolerance. */
  private int conservative(int current, double before, double after) {
    if (tolerance.covers(after) || (before < 1 && after > 1) || (before > 1 && after < 1)) {
      return current;
    }
    int replicas = roundUp(after * used.size());
    return (after < 1 && replicas > current) || (after > 1 && replicas < current) ? current : replicas;
  }

  private double ratio() {
    return switch (target) {
      case Target.Utilization(var percent) -> (double) percent() / percent;
      case Target.Average(var milli) -> (double) averageMilli() / milli;
    };
  }

  private long averageMilli() {
    return sum(used) / used.size();
  }

  private int percent() {
    long request = used.keySet().stream().mapToLong(name -> requested.getOrDefault(name, 0L)).sum();
    return request == 0 ? 0 : (int) (sum(used) * 100 / request);
  }

  private long assumedUsage(Pod pod) {
    return switch (target) {
      case Target.Utilization(var percent) -> requested.getOrDefault(pod.name(), 0L) * Math.max(100, percent) / 100;
      case Target.Average(var milli) -> milli;
    };
  }

  private long requested(Pod pod) {
    var podLevelRequest = PodAmounts.requestsOf(pod.spec()).find(resource);
    if (container.isEmpty() && podLevelRequest.isPresent()) {
      return podLevelRequest.get().milliValue();
    }
    long sum = 0;
    for (var each : Containers.appsAndSidecars(pod.spec())) {
      var name = each.name();
      if (container.isEmpty() || container.equals(name)) {
        var request = each.resources().requests().get(resource);
        if (request == null) {
          throw new MetricUnavailable("missing request for %s in container %s of Pod %s".formatted(resource, name,
              pod.name()));
        }
        sum += request.milliValue();
      }
    }
    return sum;
  }

  private static long sum(Map<String, Long> amounts) {
    return amounts.values().stream().mapToLong(Long::longValue).sum();
  }

  private static int roundUp(double replicas) {
    return (int) Math.ceil(replicas);
  }
}
