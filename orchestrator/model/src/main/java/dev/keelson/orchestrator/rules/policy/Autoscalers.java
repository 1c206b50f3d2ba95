package dev.keelson.orchestrator.rules.policy;

import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.Set;

/** Validates horizontal pod autoscalers. */
final class Autoscalers {
  private static final int WINDOW_SECONDS_MAX = 3_600;
  private static final int PERIOD_SECONDS_MAX = 1_800;

  private Autoscalers() {}

  static void check(FieldValue autoscaler) {
    var spec = autoscaler.at("spec");
    var min = spec.at("minReplicas");
    var max = spec.at("maxReplicas");
    if (min.present() && min.number() < 1) {
      min.invalid("must be greater than or equal to 1");
    }
    if (max.number() < 1) {
      max.orZero().invalid("must be greater than 0");
    }
    if (min.present() && max.number() < min.number()) {
      max.orZero().invalid("must be greater than or equal to `minReplicas`");
    }
    Metrics.reference(spec.at("scaleTargetRef"), !spec.at("scaleTargetRef", "kind").is("ReplicationController"));
    spec.at("metrics").items().forEach(Metrics::check);
    if (spec.exact() && min.present() && min.number() == 0 && spec.at("metrics").items().stream()
        .noneMatch(metric -> metric.at("type").is("Object") || metric.at("type").is("External"))) {
      spec.at("metrics").forbidden(
          "must specify at least one Object or External metric to support scaling to zero replicas");
    }
    var cpu = spec.at("targetCPUUtilizationPercentage");
    if (cpu.present() && cpu.number() < 1) {
      cpu.invalid("must be greater than 0");
    }
    rules(spec.at("behavior", "scaleUp"));
    rules(spec.at("behavior", "scaleDown"));
  }

  static void statusChanged(FieldValue autoscaler, FieldValue old) {
    if (autoscaler.exact()) {
      Values.notNegative(autoscaler.at("status", "currentReplicas"));
      Values.notNegative(autoscaler.at("status", "desiredReplicas"));
    }
  }

  private static void rules(FieldValue rules) {
    if (!rules.present()) {
      return;
    }
    var window = rules.at("stabilizationWindowSeconds");
    if (window.number() < 0) {
      window.invalid("must be greater than or equal to zero");
    } else if (window.number() > WINDOW_SECONDS_MAX) {
      window.invalid("must be less than or equal to " + WINDOW_SECONDS_MAX);
    }
    if (Amounts.of(rules.at("tolerance")).filter(tolerance -> tolerance.amount().signum() < 0).isPresent()) {
      rules.at("tolerance").invalid("must be greater than or equal to 0");
    }
    Values.supportedIfPresent(rules.at("selectPolicy"), Set.of("Disabled", "Max", "Min"));
    if (rules.at("policies").blank()) {
      rules.at("policies").required("must specify at least one Policy");
    }
    for (var policy : rules.at("policies").items()) {
      Values.supported(policy.at("type"), Set.of("Percent", "Pods"));
      Values.positive(policy.at("value"));
      Values.positive(policy.at("periodSeconds"));
      if (policy.at("periodSeconds").number() > PERIOD_SECONDS_MAX) {
        policy.at("periodSeconds").invalid("must be less than or equal to " + PERIOD_SECONDS_MAX);
      }
    }
  }
}
