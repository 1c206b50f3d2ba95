package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobSpecField;
import dev.keelson.orchestrator.rules.fields.batch.v1.PodFailurePolicyField;
import dev.keelson.orchestrator.rules.fields.batch.v1.PodFailurePolicyOnExitCodesRequirementField;
import dev.keelson.orchestrator.rules.fields.batch.v1.PodFailurePolicyRuleField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Validates a job's pod failure policy. */
final class FailurePolicies {
  private static final int RULES_MAX = 20;
  private static final int CODES_MAX = 255;
  private static final Set<String> ACTIONS = Set.of("Count", "FailIndex", "FailJob", "Ignore");

  private FailurePolicies() {}

  static void check(PodFailurePolicyField policy, JobSpecField spec) {
    var rules = policy.rules();
    if (rules.size() > RULES_MAX) {
      rules.tooMany(RULES_MAX);
    }
    rules.forEach(rule -> rule(rule, spec));
  }

  private static void rule(PodFailurePolicyRuleField rule, JobSpecField spec) {
    var action = rule.action();
    if (action.blank()) {
      action.required("valid values: [\"Count\" \"FailIndex\" \"FailJob\" \"Ignore\"]");
    } else if (action.is("FailIndex") && !spec.backoffLimitPerIndex().present()) {
      action.invalid("requires the backoffLimitPerIndex to be set");
    } else {
      Values.supported(action, ACTIONS);
    }
    var codes = rule.onExitCodes();
    var conditions = rule.onPodConditions();
    if (codes.present()) {
      codes(codes, spec);
    }
    for (var condition : conditions) {
      Values.qualifiedName(condition.type());
      if (!rule.legacyRules()) {
        Values.supported(condition.status(), Set.of("False", "True", "Unknown"));
      }
    }
    if (codes.present() && !conditions.blank()) {
      rule.invalidWithoutValue("specifying both OnExitCodes and OnPodConditions is not supported");
    } else if (!codes.present() && conditions.blank()) {
      rule.invalidWithoutValue("specifying one of OnExitCodes and OnPodConditions is required");
    }
  }

  private static void codes(PodFailurePolicyOnExitCodesRequirementField codes, JobSpecField spec) {
    var operator = codes.operator();
    if (operator.blank()) {
      operator.required("valid values: [\"In\" \"NotIn\"]");
    } else {
      Values.supported(operator, Set.of("In", "NotIn"));
    }
    var name = codes.containerName();
    if (name.present() && !hasContainer(spec.template().spec(), name.text())) {
      name.invalid("must be one of the container or initContainer names in the pod template");
    }
    var values = codes.values();
    if (values.blank()) {
      values.invalid("at least one value is required");
    } else if (values.size() > CODES_MAX) {
      values.tooMany(CODES_MAX);
    }
    var seen = new HashSet<Long>();
    var before = Long.MIN_VALUE;
    var ordered = true;
    for (var value : values) {
      if (operator.is("In") && value.number() == 0) {
        value.invalid("must not be 0 for the In operator");
      }
      if (!seen.add(value.number())) {
        value.duplicate();
      }
      ordered &= value.number() >= before;
      before = value.number();
    }
    if (!ordered) {
      values.invalid("must be ordered");
    }
  }

  private static boolean hasContainer(PodSpecField pod, String name) {
    return Stream.of(pod.containers(), pod.initContainers()).flatMap(ListField::stream)
        .anyMatch(container -> container.name().is(name));
  }
}
