package dev.keelson.orchestrator.rules.policy;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.LabelSelectors;
import dev.keelson.orchestrator.rules.check.PercentOrCount;
import dev.keelson.orchestrator.rules.check.StatusConditions;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.pod.PodRules;
import dev.keelson.orchestrator.rules.pod.Scheduling;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates disruption budgets, priority classes, runtime classes and leases. */
final class Budgets {
  /** What users may give; above it is the system's. */
  private static final int PRIORITY_MAX = 1_000_000_000;

  /** Kubernetes' own priority classes, which may be created again without changes. */
  private static final Set<String> OWN_PRIORITIES =
      Set.of("system-node-critical 2000001000", "system-cluster-critical 2000000000");

  private Budgets() {}

  static void budget(FieldValue budget) {
    var spec = budget.at("spec");
    if (spec.at("minAvailable").present() && spec.at("maxUnavailable").present()) {
      spec.invalid("minAvailable and maxUnavailable cannot be both set");
    }
    for (var field : new String[] {"minAvailable", "maxUnavailable"}) {
      if (spec.at(field).present()) {
        PercentOrCount.check(spec.at(field));
        PercentOrCount.notOverAll(spec.at(field));
      }
    }
    LabelSelectors.check(spec.at("selector"));
    Values.supportedIfPresent(spec.at("unhealthyPodEvictionPolicy"), Set.of("AlwaysAllow", "IfHealthyBudget"));
  }

  static void budgetStatus(FieldValue budget, FieldValue old) {
    if (budget.exact()) {
      StatusConditions.check(budget.at("status", "conditions"));
      Stream.of("disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods")
          .forEach(field -> Values.notNegative(budget.at("status", field)));
    }
  }

  static void priority(FieldValue priority) {
    var name = priority.at("metadata", "name");
    var value = priority.at("value");
    if (name.text().startsWith("system-")) {
      if (!OWN_PRIORITIES.contains(name.text() + " " + value.number())) {
        name.forbidden("priority class names with 'system-' prefix are reserved for system use only. error: "
            + name.text() + " is not a known system priority class");
      }
    } else if (value.number() > PRIORITY_MAX) {
      value.forbidden("maximum allowed value of a user defined priority is " + PRIORITY_MAX);
    }
    Values.supportedIfPresent(priority.at("preemptionPolicy"), List.of("PreemptLowerPriority", "Never"));
  }

  static void priorityChanged(FieldValue priority, FieldValue old) {
    if (priority.at("value").number() != old.at("value").number()) {
      priority.at(priority.exact() ? "value" : "Value").forbidden("may not be changed in an update.");
    }
    Values.unchanged(priority.at("preemptionPolicy"), old.at("preemptionPolicy"));
  }

  static void runtime(FieldValue runtime) {
    Values.label(runtime.at("handler"));
    Values.labels(runtime.at("scheduling", "nodeSelector"));
    var tolerations = runtime.at("scheduling", "tolerations");
    Scheduling.tolerations(tolerations.shownAs(tolerations.at("tolerations")));
    if (!runtime.exact()) {
      return;
    }
    var seen = new HashSet<List<String>>();
    for (var toleration : tolerations.items()) {
      if (!seen.add(Stream.of("key", "operator", "value", "effect").map(name -> toleration.at(name).text()).toList())) {
        toleration.duplicate();
      }
    }
    PodRules.overhead(runtime.at("overhead", "podFixed").shownAs(runtime.at("overhead")));
  }

  static void lease(FieldValue lease) {
    var seconds = lease.at("spec", "leaseDurationSeconds");
    if (seconds.present() && seconds.number() <= 0) {
      seconds.invalid("must be greater than 0");
    }
    Values.notNegative(lease.at("spec", "leaseTransitions"));
  }
}
