package dev.keelson.orchestrator.controller.disruption;

import dev.keelson.orchestrator.client.discovery.ScaleClient;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.DisruptionBudgets;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudgetStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The controller of PodDisruptionBudgets. Runs on ControlLoop workers. */
public final class DisruptionController implements Controller {
  private static final Duration UNKNOWN_OWNER_RETRY = Duration.ofSeconds(30);

  private final ControllerContext context;
  private final Lister<PodDisruptionBudget> budgets;
  private final Lister<Pod> pods;
  private final OwnerReplicas owners;

  public DisruptionController(ControllerContext context) {
    this.context = context;
    budgets = context.informers().of(PodDisruptionBudget.TYPE);
    pods = context.informers().of(Pod.TYPE);
    owners = new OwnerReplicas(context.informers(), new ScaleClient(context.client()));
  }

  @Override
  public String name() {
    return "disruption";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(PodDisruptionBudget.TYPE);
    sources.on(Pod.TYPE, this::budgetsOf);
  }

  private Stream<ObjectKey> budgetsOf(Pod pod) {
    return budgets.inNamespace(pod.namespace()).stream()
        .filter(budget -> DisruptionBudgets.protects(budget, pod))
        .map(ObjectKey::of);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    return budgets.get(key).map(this::reconcile).orElse(Outcome.SETTLED);
  }

  private Outcome reconcile(PodDisruptionBudget budget) {
    var matching = pods.inNamespace(budget.namespace()).stream()
        .filter(pod -> DisruptionBudgets.protects(budget, pod))
        .toList();
    var plan = new BudgetPlan(budget, matching, context.clock().instant());
    recordUndeleted(budget, plan.notDeleted());
    if (matching.isEmpty()) {
      recordEvent(budget, EventType.NORMAL, "NoPods", "No matching pods found");
    }
    var sum = plan.needsOwners() ? owners.of(matching) : new OwnerReplicas.Sum(0, false, Optional.empty());
    if (sum.unknown().isPresent()) {
      return fail(budget, sum.unknown().get());
    }
    if (sum.hasUnmanaged()) {
      recordUnmanaged(budget);
    }
    writeStatus(budget, plan.status(sum.wanted()));
    return plan.untilNextExpiry().map(Outcome::checkAgainAfter).orElse(Outcome.SETTLED);
  }

  private void recordUnmanaged(PodDisruptionBudget budget) {
    recordEvent(budget, EventType.WARNING, "UnmanagedPods", "Pods selected by this PodDisruptionBudget (selector: "
        + budget.spec().selector() + ") were found to be unmanaged. As a result, the status of the PDB cannot be"
        + " calculated correctly, which may result in undefined behavior. To account for these pods please set"
        + " \".spec.minAvailable\" field of the PDB to an integer value.");
  }

  private void recordUndeleted(PodDisruptionBudget budget, List<Pod> pods) {
    pods.forEach(pod -> recordEvent(pod, EventType.WARNING, "NotDeleted",
        "Pod was expected by PDB " + ObjectKey.of(budget) + " to be deleted but it wasn't"));
  }

  /** Allows no disruptions, because the expected number of pods is unknown. */
  private Outcome fail(PodDisruptionBudget budget, String cause) {
    recordEvent(budget, EventType.WARNING, "CalculateExpectedPodCountFailed",
        "Failed to calculate the number of expected pods: " + cause);
    var status = budget.status().copy();
    DisruptionBudgets.putFailure(status, cause, context.clock().instant());
    writeStatus(budget, status);
    // The informer may have received the pods before their owner.
    return Outcome.checkAgainAfter(UNKNOWN_OWNER_RETRY);
  }

  private void recordEvent(ApiObject involved, EventType type, String reason, String message) {
    context.events().record(involved, type, reason, message);
  }

  private void writeStatus(PodDisruptionBudget budget, PodDisruptionBudgetStatus status) {
    if (!budget.status().sameAs(status)) {
      context.client().updateStatus(PodDisruptionBudget.TYPE, budget.copy().setStatus(status));
    }
  }
}
