package dev.keelson.orchestrator.rules.policy;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.PercentOrCount;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.coordination.v1.LeaseField;
import dev.keelson.orchestrator.rules.fields.node.v1.RuntimeClassField;
import dev.keelson.orchestrator.rules.fields.policy.v1.PodDisruptionBudgetField;
import dev.keelson.orchestrator.rules.fields.scheduling.v1.PriorityClassField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import dev.keelson.orchestrator.rules.meta.StatusConditions;
import dev.keelson.orchestrator.rules.pod.PodRules;
import dev.keelson.orchestrator.rules.pod.Scheduling;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates disruption budgets, priority classes, runtime classes and leases. */
final class PolicyKinds {
  /** The highest priority of a user-defined class. */
  private static final int PRIORITY_MAX = 1_000_000_000;

  /** Kubernetes' own priority classes, which may be created again without changes. */
  private static final Set<String> SYSTEM_PRIORITIES =
      Set.of("system-node-critical 2000001000", "system-cluster-critical 2000000000");

  private PolicyKinds() {}

  static void budget(PodDisruptionBudgetField budget) {
    var spec = budget.spec();
    if (spec.minAvailable().present() && spec.maxUnavailable().present()) {
      spec.invalid("minAvailable and maxUnavailable cannot be both set");
    }
    for (var field : List.of(spec.minAvailable(), spec.maxUnavailable())) {
      if (field.present()) {
        PercentOrCount.check(field);
        PercentOrCount.atMost100Percent(field);
      }
    }
    LabelSelectors.check(spec.selector());
    Values.supportedIfPresent(spec.unhealthyPodEvictionPolicy(), Set.of("AlwaysAllow", "IfHealthyBudget"));
  }

  static void budgetStatus(PodDisruptionBudgetField budget, PodDisruptionBudgetField old) {
    if (!budget.legacyRules()) {
      var status = budget.status();
      StatusConditions.check(status.conditions());
      Stream.of(status.disruptionsAllowed(), status.currentHealthy(), status.desiredHealthy(), status.expectedPods())
          .forEach(Values::notNegative);
    }
  }

  static void priority(PriorityClassField priority) {
    var name = priority.metadata().name();
    var value = priority.value();
    if (name.text().startsWith("system-")) {
      if (!SYSTEM_PRIORITIES.contains(name.text() + " " + value.number())) {
        name.forbidden("priority class names with 'system-' prefix are reserved for system use only. error: "
            + name.text() + " is not a known system priority class");
      }
    } else if (value.number() > PRIORITY_MAX) {
      value.forbidden("maximum allowed value of a user defined priority is " + PRIORITY_MAX);
    }
    Values.supportedIfPresent(priority.preemptionPolicy(), List.of("PreemptLowerPriority", "Never"));
  }

  static void validatePriorityUpdate(PriorityClassField priority, PriorityClassField old) {
    if (priority.value().number() != old.value().number()) {
      priority.value().forbidden("may not be changed in an update.");
    }
    Values.unchanged(priority.preemptionPolicy(), old.preemptionPolicy());
  }

  static void runtime(RuntimeClassField runtime) {
    Values.label(runtime.handler());
    Values.labels(runtime.scheduling().nodeSelector());
    var tolerations = runtime.scheduling().tolerations();
    Scheduling.tolerations(tolerations.shownAs(tolerations.pseudoField("tolerations")));
    if (runtime.legacyRules()) {
      return;
    }
    var seen = new HashSet<List<String>>();
    for (var toleration : tolerations) {
      var identity = Stream.of(toleration.key(), toleration.operator(), toleration.value(), toleration.effect());
      if (!seen.add(identity.map(FieldValue::text).toList())) {
        toleration.duplicate();
      }
    }
    PodRules.overhead(runtime.overhead().podFixed().shownAs(runtime.overhead()));
  }

  static void lease(LeaseField lease) {
    var seconds = lease.spec().leaseDurationSeconds();
    if (seconds.present() && seconds.number() <= 0) {
      seconds.invalid("must be greater than 0");
    }
    Values.notNegative(lease.spec().leaseTransitions());
  }
}
