package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.scheduler.preempt.DisruptionBudget;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Set;

/** Reads disruption budgets. */
final class Budgets {
  private Budgets() {}

  static List<DisruptionBudget> of(Lister<PodDisruptionBudget> budgets) {
    return budgets.all().stream().map(Budgets::budget).toList();
  }

  private static DisruptionBudget budget(PodDisruptionBudget budget) {
    var disruptedPods = Set.copyOf(budget.status().disruptedPods().keySet());
    return new DisruptionBudget(budget.namespace(), LabelSelector.of(budget.spec().selector()),
        budget.status().disruptionsAllowed(), disruptedPods);
  }
}
