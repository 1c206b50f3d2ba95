package dev.keelson.orchestrator.rules.policy;

import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.HPAScalingRulesField;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.HorizontalPodAutoscalerField;
import java.util.Set;

/** Validates horizontal pod autoscalers. */
final class Autoscalers {
  private static final int WINDOW_SECONDS_MAX = 3_600;
  private static final int PERIOD_SECONDS_MAX = 1_800;

  private Autoscalers() {}

  static void check(HorizontalPodAutoscalerField autoscaler) {
    var spec = autoscaler.spec();
    var min = spec.minReplicas();
    var max = spec.maxReplicas();
    if (min.present() && min.number() < 1) {
      min.invalid("must be greater than or equal to 1");
    }
    if (max.number() < 1) {
      max.orZero().invalid("must be greater than 0");
    }
    if (min.present() && max.number() < min.number()) {
      max.orZero().invalid("must be greater than or equal to `minReplicas`");
    }
    Metrics.reference(spec.scaleTargetRef(), !spec.scaleTargetRef().kind().is("ReplicationController"));
    spec.metrics().forEach(Metrics::check);
    if (min.present() && min.number() == 0 && spec.metrics().stream()
        .noneMatch(metric -> metric.type().is("Object") || metric.type().is("External"))) {
      spec.metrics().forbidden(
          "must specify at least one Object or External metric to support scaling to zero replicas");
    }
    rules(spec.behavior().scaleUp());
    rules(spec.behavior().scaleDown());
  }

  static void validateStatusUpdate(HorizontalPodAutoscalerField autoscaler, HorizontalPodAutoscalerField old) {
    if (!autoscaler.legacyRules()) {
      Values.notNegative(autoscaler.status().currentReplicas());
      Values.notNegative(autoscaler.status().desiredReplicas());
    }
  }

  private static void rules(HPAScalingRulesField rules) {
    if (!rules.present()) {
      return;
    }
    var window = rules.stabilizationWindowSeconds();
    if (window.number() < 0) {
      window.invalid("must be greater than or equal to zero");
    } else if (window.number() > WINDOW_SECONDS_MAX) {
      window.invalid("must be less than or equal to " + WINDOW_SECONDS_MAX);
    }
    if (Amounts.of(rules.tolerance()).filter(tolerance -> tolerance.amount().signum() < 0).isPresent()) {
      rules.tolerance().invalid("must be greater than or equal to 0");
    }
    Values.supportedIfPresent(rules.selectPolicy(), Set.of("Disabled", "Max", "Min"));
    if (rules.policies().blank()) {
      rules.policies().required("must specify at least one Policy");
    }
    for (var policy : rules.policies()) {
      Values.supported(policy.type(), Set.of("Percent", "Pods"));
      Values.positive(policy.value());
      Values.positive(policy.periodSeconds());
      if (policy.periodSeconds().number() > PERIOD_SECONDS_MAX) {
        policy.periodSeconds().invalid("must be less than or equal to " + PERIOD_SECONDS_MAX);
      }
    }
  }
}
