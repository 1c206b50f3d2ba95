package dev.keelson.orchestrator.rules.policy;

import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.Values;

/** The rules of autoscalers, disruption budgets, priority classes, runtime classes and leases. */
public final class PolicyRules {
  public static final KindRules HORIZONTAL_POD_AUTOSCALER =
      KindRules.of(Autoscalers::check).status(Autoscalers::statusChanged);
  public static final KindRules POD_DISRUPTION_BUDGET =
      KindRules.of(Budgets::budget).status(Budgets::budgetStatus).withGenericMetadata();
  public static final KindRules PRIORITY_CLASS = KindRules.of(Budgets::priority).changing(Budgets::priorityChanged);
  public static final KindRules RUNTIME_CLASS = KindRules.of(Budgets::runtime, Values.unchanging("handler"))
      .with(PREFIX_RECHECKED);
  public static final KindRules LEASE = KindRules.of(Budgets::lease);

  private PolicyRules() {}
}
