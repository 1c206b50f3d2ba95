package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscalerStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** One reconciliation of one autoscaler (kubernetes' reconcileAutoscaler). One controller worker uses an instance. */
final class AutoscalerSync {
  private final ControllerContext context;
  private final ScaleTargets scales;
  private final MetricReader metrics;
  private final Recommendations recommendations;
  private final ObjectKey key;
  private final HorizontalPodAutoscaler autoscaler;
  private final HorizontalPodAutoscalerStatus status;
  private final Instant now;

  AutoscalerSync(ControllerContext context, ScaleTargets scales, MetricReader metrics, Recommendations recommendations,
      ObjectKey key, HorizontalPodAutoscaler autoscaler) {
    this.context = context;
    this.scales = scales;
    this.metrics = metrics;
    this.recommendations = recommendations;
    this.key = key;
    this.autoscaler = autoscaler;
    this.status = autoscaler.status().copy();
    this.now = context.clock().instant();
  }

  private record Desired(int replicas, String reason) {}

  void run() {
    var scale = scale();
    if (scale.isPresent()) {
      var desired = desired(scale.get());
      status.setCurrentReplicas(scale.get().statusReplicas());
      desired.ifPresent(wanted -> rescale(scale.get(), wanted));
    }
    writeStatus();
  }

  private Optional<ScaleTarget> scale() {
    try {
      var scale = scales.read(key, autoscaler);
      putCondition("AbleToScale", "True", "SucceededGetScale",
          "the HPA controller was able to get the target's current scale");
      return Optional.of(scale);
    } catch (Refusal refusal) {
      recordEvent(EventType.WARNING, "FailedGetScale", refusal.text());
      putCondition("AbleToScale", "False", "FailedGetScale",
          "the HPA controller was unable to get the target's current scale: " + refusal.text());
      return Optional.empty();
    }
  }

  /** Returns the desired replicas; empty if they cannot be computed. */
  private Optional<Desired> desired(ScaleTarget scale) {
    int minReplicas = autoscaler.spec().minReplicas().orElse(1);
    int maxReplicas = autoscaler.spec().maxReplicas();
    int current = scale.specReplicas();
    if (current == 0 && minReplicas != 0) {
      putCondition("ScalingActive", "False", "ScalingDisabled",
          "scaling is disabled since the replica count of the target is zero");
      return Optional.of(new Desired(0, ""));
    }
    if (current > maxReplicas) {
      return Optional.of(new Desired(maxReplicas, "Current number of replicas above Spec.MaxReplicas"));
    }
    if (current < minReplicas) {
      return Optional.of(new Desired(minReplicas, "Current number of replicas below Spec.MinReplicas"));
    }
    return readMetrics(scale).map(reading -> applyBehavior(reading, current, minReplicas, maxReplicas));
  }

  private Optional<MetricReader.Reading> readMetrics(ScaleTarget scale) {
    if (scale.selector().isEmpty()) {
      recordEvent(EventType.WARNING, "SelectorRequired", "selector is required");
      putCondition("ScalingActive", "False", "InvalidSelector", "the HPA target's scale is missing a selector");
      return Optional.empty();
    }
    var controllingHpas = scales.overlappingAutoscalers(scale);
    if (controllingHpas.size() > 1) {
      var message = "pods by selector %s are controlled by multiple HPAs: [%s]".formatted(scale.selector(),
          controllingHpas.stream().map(ObjectKey::toString).collect(Collectors.joining(" ")));
      recordEvent(EventType.WARNING, "AmbiguousSelector", message);
      putCondition("ScalingActive", "False", "AmbiguousSelector", message);
      return Optional.empty();
    }
    var metricSpecs = autoscaler.spec().metrics();
    var readings = new ArrayList<MetricReader.Reading>();
    var failures = new ArrayList<MetricReader.Unreadable>();
    metricSpecs.forEach(metricSpec -> {
      try {
        readings.add(metrics.read(metricSpec, scale, Tolerance.of(autoscaler)));
      } catch (MetricReader.Unreadable failure) {
        recordEvent(EventType.WARNING, failure.reason(), failure.text());
        failures.add(failure);
      }
    });
    status.setCurrentMetrics(readings.stream().map(MetricReader.Reading::status).toList());
    return highest(readings, failures, scale, metricSpecs.size());
  }

  /** Returns the reading with the most replicas. While any metric fails, only scaling up is allowed. */
  private Optional<MetricReader.Reading> highest(
      List<MetricReader.Reading> readings, List<MetricReader.Unreadable> failures, ScaleTarget scale, int metricSpecs) {
    var highest = readings.stream().max((left, right) -> Integer.compare(left.replicas(), right.replicas()));
    boolean incomplete = !failures.isEmpty() && highest.map(best -> best.replicas() < scale.specReplicas())
        .orElse(true);
    if (incomplete) {
      var first = failures.getFirst();
      putCondition("ScalingActive", "False", first.reason(),
          "the HPA was unable to compute the replica count: " + first.text());
      recordEvent(EventType.WARNING, "FailedComputeMetricsReplicas",
          "invalid metrics (%d invalid out of %d), first error is: %s"
              .formatted(failures.size(), metricSpecs, first.fullMessage()));
      return Optional.empty();
    }
    highest.ifPresent(best -> putCondition("ScalingActive", "True", "ValidMetricFound",
        "the HPA was able to successfully calculate a replica count from " + best.name()));
    return highest;
  }

  private Desired applyBehavior(MetricReader.Reading reading, int current, int minReplicas, int maxReplicas) {
    recommendations.recordRecommendation(key, reading.replicas(), current, now);
    var behavior = Behavior.of(autoscaler);
    int stable = behavior.map(rules -> stabilized(rules, current))
        .orElseGet(() -> recommendations.highest(key, Behavior.DOWN_WINDOW, now));
    reportStabilization(reading.replicas(), stable, behavior.isPresent() && reading.replicas() >= current);
    var bounded = behavior.map(rules -> ScalingRate.of(stable, limits(rules, current, minReplicas, maxReplicas)))
        .orElseGet(() -> ScalingRate.of(stable, current, minReplicas, maxReplicas));
    Conditions.put(status, bounded.limited(), now);
    var reason = bounded.replicas() > current ? reading.name() + " above target" : "All metrics below target";
    return new Desired(bounded.replicas(), reason);
  }

  /** Clamps the current replicas to the range recommended during the stabilization windows. */
  private int stabilized(Behavior rules, int current) {
    int lowest = recommendations.lowest(key, rules.up().window(), now);
    int highest = recommendations.highest(key, rules.down().window(), now);
    return Math.min(Math.max(current, lowest), highest);
  }

  private ScalingRate.Limits limits(Behavior rules, int current, int minReplicas, int maxReplicas) {
    var recentChanges = recommendations.recentChanges(key, now);
    return new ScalingRate.Limits(minReplicas, maxReplicas, rules.scaleDownLimit(current, recentChanges),
        rules.scaleUpLimit(current, recentChanges));
  }

  private void reportStabilization(int wanted, int stable, boolean upwards) {
    if (stable == wanted) {
      putCondition("AbleToScale", "True", "ReadyForNewScale", "recommended size matches current size");
    } else if (upwards) {
      putCondition("AbleToScale", "True", "ScaleUpStabilized",
          "recent recommendations were lower than current one, applying the lowest recent recommendation");
    } else {
      putCondition("AbleToScale", "True", "ScaleDownStabilized",
          "recent recommendations were higher than current one, applying the highest recent recommendation");
    }
  }

  private void rescale(ScaleTarget scale, Desired desired) {
    int current = scale.specReplicas();
    status.setDesiredReplicas(desired.replicas());
    if (desired.replicas() == current) {
      return;
    }
    try {
      scale.write(context.client(), desired.replicas());
    } catch (Refusal refusal) {
      recordEvent(EventType.WARNING, "FailedRescale",
          "New size: %d; reason: %s; error: %s".formatted(desired.replicas(), desired.reason(), refusal.text()));
      putCondition("AbleToScale", "False", "FailedUpdateScale",
          "the HPA controller was unable to update the target scale: " + refusal.text());
      status.setDesiredReplicas(current);
      return;
    }
    recommendations.recordScaling(key, desired.replicas() - current, now);
    putCondition("AbleToScale", "True", "SucceededRescale",
        "the HPA controller was able to update the target scale to " + desired.replicas());
    recordEvent(EventType.NORMAL, "SuccessfulRescale",
        "New size: %d; reason: %s".formatted(desired.replicas(), desired.reason()));
    status.setLastScaleTime(now);
  }

  private void putCondition(String type, String value, String reason, String message) {
    Conditions.put(status, new Condition(type, value, reason, message), now);
  }

  private void recordEvent(EventType type, String reason, String message) {
    context.events().record(autoscaler, type, reason, message);
  }

  private void writeStatus() {
    status.setDesiredReplicasIfUnset(0);
    if (!autoscaler.status().sameAs(status)) {
      context.client().updateStatus(HorizontalPodAutoscaler.TYPE, autoscaler.copy().setStatus(status));
    }
  }
}
