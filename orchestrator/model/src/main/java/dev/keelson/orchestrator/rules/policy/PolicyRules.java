package dev.keelson.orchestrator.rules.policy;

import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.HorizontalPodAutoscalerField;
import dev.keelson.orchestrator.rules.fields.coordination.v1.LeaseField;
import dev.keelson.orchestrator.rules.fields.node.v1.RuntimeClassField;
import dev.keelson.orchestrator.rules.fields.policy.v1.PodDisruptionBudgetField;
import dev.keelson.orchestrator.rules.fields.scheduling.v1.PriorityClassField;

/** The rules of autoscalers, disruption budgets, priority classes, runtime classes and leases. */
public final class PolicyRules {
  public static final KindRules<?> HORIZONTAL_POD_AUTOSCALER =
      KindRules.of(HorizontalPodAutoscalerField::of, Autoscalers::check).status(Autoscalers::validateStatusUpdate);
  public static final KindRules<?> POD_DISRUPTION_BUDGET = KindRules.of(PodDisruptionBudgetField::of,
      PolicyKinds::budget).status(PolicyKinds::budgetStatus).withGenericMetadata();
  public static final KindRules<?> PRIORITY_CLASS = KindRules.of(PriorityClassField::of, PolicyKinds::priority)
      .withUpdateCheck(PolicyKinds::validatePriorityUpdate);
  public static final KindRules<?> RUNTIME_CLASS = KindRules.of(RuntimeClassField::of, PolicyKinds::runtime,
      (runtime, old) -> Values.unchanged(runtime.handler(), old.handler())).with(PREFIX_RECHECKED);
  public static final KindRules<?> LEASE = KindRules.of(LeaseField::of, PolicyKinds::lease);

  private PolicyRules() {}
}
