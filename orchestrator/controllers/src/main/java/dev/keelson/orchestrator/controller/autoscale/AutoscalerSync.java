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
  private final Scales scales;
  private final Metrics metrics;
  private final Recommendations recommendations;
  private final ObjectKey key;
  private final HorizontalPodAutoscaler autoscaler;
  private final HorizontalPodAutoscalerStatus status;
  private final Instant now;

  AutoscalerSync(ControllerContext context, Scales scales, Metrics metrics, Recommendations recommendations,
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
      status.setCurrentReplicas(scale.get().current());
      desired.ifPresent(wanted -> follow(scale.get(), wanted));
    }
    write();
  }

  private Optional<ScaleTarget> scale() {
    try {
      var scale = scales.read(key, autoscaler);
      putCondition("AbleToScale", "True", "SucceededGetScale",
          "the HPA controller was able to get the target's current scale");
      return Optional.of(scale);
    } catch (Refusal refusal) {
      event(EventType.WARNING, "FailedGetScale", refusal.text());
      putCondition("AbleToScale", "False", "FailedGetScale",
          "the HPA controller was unable to get the target's current scale: " + refusal.text());
      return Optional.empty();
    }
  }

  /** Returns the desired replicas; empty if they cannot be computed. */
  private Optional<Desired> desired(ScaleTarget scale) {
    int least = autoscaler.spec().minReplicas().orElse(1);
    int most = autoscaler.spec().maxReplicas();
    int current = scale.wanted();
    if (current == 0 && least != 0) {
      putCondition("ScalingActive", "False", "ScalingDisabled",
          "scaling is disabled since the replica count of the target is zero");
      return Optional.of(new Desired(0, ""));
    }
    if (current > most) {
      return Optional.of(new Desired(most, "Current number of replicas above Spec.MaxReplicas"));
    }
    if (current < least) {
      return Optional.of(new Desired(least, "Current number of replicas below Spec.MinReplicas"));
    }
    return measured(scale).map(reading -> limited(reading, current, least, most));
  }

  private Optional<Metrics.Reading> measured(ScaleTarget scale) {
    if (scale.selector().isEmpty()) {
      event(EventType.WARNING, "SelectorRequired", "selector is required");
      putCondition("ScalingActive", "False", "InvalidSelector", "the HPA target's scale is missing a selector");
      return Optional.empty();
    }
    var scaling = scales.scaling(scale);
    if (scaling.size() > 1) {
      var message = "pods by selector %s are controlled by multiple HPAs: [%s]".formatted(scale.selector(),
          scaling.stream().map(ObjectKey::toString).collect(Collectors.joining(" ")));
      event(EventType.WARNING, "AmbiguousSelector", message);
      putCondition("ScalingActive", "False", "AmbiguousSelector", message);
      return Optional.empty();
    }
    var rows = autoscaler.spec().metrics();
    var readings = new ArrayList<Metrics.Reading>();
    var failures = new ArrayList<Metrics.Unreadable>();
    rows.forEach(row -> {
      try {
        readings.add(metrics.read(row, scale, Tolerance.of(autoscaler)));
      } catch (Metrics.Unreadable failure) {
        event(EventType.WARNING, failure.reason(), failure.text());
        failures.add(failure);
      }
    });
    status.setCurrentMetrics(readings.stream().map(Metrics.Reading::status).toList());
    return highest(readings, failures, scale, rows.size());
  }

  /** Returns the reading with the most replicas. While any metric fails, only scaling up is allowed. */
  private Optional<Metrics.Reading> highest(
      List<Metrics.Reading> readings, List<Metrics.Unreadable> failures, ScaleTarget scale, int rows) {
    var highest = readings.stream().max((left, right) -> Integer.compare(left.replicas(), right.replicas()));
    boolean unsure = !failures.isEmpty() && highest.map(best -> best.replicas() < scale.wanted()).orElse(true);
    if (unsure) {
      var first = failures.getFirst();
      putCondition("ScalingActive", "False", first.reason(),
          "the HPA was unable to compute the replica count: " + first.text());
      event(EventType.WARNING, "FailedComputeMetricsReplicas",
          "invalid metrics (%d invalid out of %d), first error is: %s"
              .formatted(failures.size(), rows, first.chain()));
      return Optional.empty();
    }
    highest.ifPresent(best -> putCondition("ScalingActive", "True", "ValidMetricFound",
        "the HPA was able to successfully calculate a replica count from " + best.name()));
    return highest;
  }

  private Desired limited(Metrics.Reading reading, int current, int least, int most) {
    recommendations.desired(key, reading.replicas(), current, now);
    var behavior = Behavior.of(autoscaler);
    int stable = behavior.map(rules -> stabilized(rules, current))
        .orElseGet(() -> recommendations.highest(key, Behavior.DOWN_WINDOW, now));
    reportSteady(reading.replicas(), stable, behavior.isPresent() && reading.replicas() >= current);
    var pace = behavior.map(rules -> ScalingRate.of(stable, limits(rules, current, least, most)))
        .orElseGet(() -> ScalingRate.of(stable, current, least, most));
    Conditions.put(status, pace.limited(), now);
    var reason = pace.replicas() > current ? reading.name() + " above target" : "All metrics below target";
    return new Desired(pace.replicas(), reason);
  }

  /** Clamps the current replicas to the range recommended during the stabilization windows. */
  private int stabilized(Behavior rules, int current) {
    int lowest = recommendations.lowest(key, rules.up().window(), now);
    int highest = recommendations.highest(key, rules.down().window(), now);
    return Math.min(Math.max(current, lowest), highest);
  }

  private ScalingRate.Limits limits(Behavior rules, int current, int least, int most) {
    var recentChanges = recommendations.recentChanges(key, now);
    return new ScalingRate.Limits(least, most, rules.least(current, recentChanges), rules.most(current, recentChanges));
  }

  private void reportSteady(int wanted, int stable, boolean upwards) {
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

  private void follow(ScaleTarget scale, Desired desired) {
    int current = scale.wanted();
    status.setDesiredReplicas(desired.replicas());
    if (desired.replicas() == current) {
      return;
    }
    try {
      scale.write(context.client(), desired.replicas());
    } catch (Refusal refusal) {
      event(EventType.WARNING, "FailedRescale",
          "New size: %d; reason: %s; error: %s".formatted(desired.replicas(), desired.reason(), refusal.text()));
      putCondition("AbleToScale", "False", "FailedUpdateScale",
          "the HPA controller was unable to update the target scale: " + refusal.text());
      status.setDesiredReplicas(current);
      return;
    }
    recommendations.change(key, desired.replicas() - current, now);
    putCondition("AbleToScale", "True", "SucceededRescale",
        "the HPA controller was able to update the target scale to " + desired.replicas());
    event(EventType.NORMAL, "SuccessfulRescale",
        "New size: %d; reason: %s".formatted(desired.replicas(), desired.reason()));
    status.setLastScaleTime(now);
  }

  private void putCondition(String type, String value, String reason, String message) {
    Conditions.put(status, new Condition(type, value, reason, message), now);
  }

  private void event(EventType type, String reason, String message) {
    context.events().record(autoscaler, type, reason, message);
  }

  private void write() {
    status.setDesiredReplicasIfUnset(0);
    if (!autoscaler.status().sameAs(status)) {
      context.client().updateStatus(HorizontalPodAutoscaler.TYPE, autoscaler.copy().setStatus(status));
    }
  }
}
