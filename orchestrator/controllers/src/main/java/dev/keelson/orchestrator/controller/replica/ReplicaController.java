package dev.keelson.orchestrator.controller.replica;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.UpdateBatcher;
import dev.keelson.orchestrator.controller.pods.Adoption;
import dev.keelson.orchestrator.controller.pods.Expectations;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.controller.pods.SurgePods;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSetStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The controller of ReplicaSets, or of ReplicationControllers. Runs on ControlLoop workers. */
public final class ReplicaController implements Controller {
  /** The delay before reconciling a set, per pod: a hundred times the cost of examining a pod. */
  private static final long DELAY_MILLIS_PER_POD = 1;

  /** The factor on that delay after a mere update of a pod, which mostly affects only the status. */
  private static final int UPDATE_DELAY_FACTOR = 3;

  private static final int DELAY_PODS_MAX = 1_000;

  private final ReplicaKind kind;
  private final ControllerContext context;
  private final Lister<ReplicaSet> owners;
  private final Lister<Pod> pods;
  private final Expectations expectations;
  private final Adoption<Pod> adoption;
  private final ReplicaActions actions;
  private final UpdateBatcher batcher;

  public ReplicaController(ReplicaKind kind, ControllerContext context) {
    this.kind = kind;
    this.context = context;
    owners = context.informers().of(kind.type());
    pods = context.informers().of(Pod.TYPE);
    expectations = new Expectations(pods, context.clock());
    adoption = new Adoption<>(context.client(), kind.type(), Pod.TYPE);
    actions = new ReplicaActions(context, expectations);
    batcher = new UpdateBatcher(context.clock());
  }

  @Override
  public String name() {
    return kind.controller();
  }

  @Override
  public void watch(Sources sources) {
    sources.on(kind.type(), (before, after) -> after.or(() -> before).map(ObjectKey::of).ifPresent(key -> {
      if (before.isPresent() && after.filter(owner -> isStatusOnly(before.get(), owner)).isPresent()) {
        sources.enqueueAfter(key, batcher.delay(key, delay(key, UPDATE_DELAY_FACTOR)));
      } else {
        sources.enqueue(key);
      }
    }));
    sources.on(Pod.TYPE, (before, after) -> {
      int factor = before.isPresent() && after.filter(Pods::isActive).isPresent() ? UPDATE_DELAY_FACTOR : 1;
      // The new version names the same controller, unless the references have changed.
      before.filter(old -> after.filter(pod -> hasSameController(old, pod)).isEmpty())
          .ifPresent(old -> ownersOf(old).forEach(key -> sources.enqueueAfter(key,
              Pods.isActive(old) ? delay(key, factor) : batcher.delay(key, delay(key, factor)))));
      // Only the loss of a pod is urgent; other changes mostly concern the status.
      boolean lost = before.filter(Pods::isActive).isPresent() && after.filter(Pods::isActive).isEmpty();
      after.ifPresent(pod -> ownersOf(pod).forEach(key ->
          sources.enqueueAfter(key, lost ? delay(key, factor) : batcher.delay(key, delay(key, factor)))));
    });
  }

  private static boolean hasSameController(Pod old, Pod pod) {
    var controller = pod.controller();
    return controller.isPresent() && controller.equals(old.controller());
  }

  /**
   * Whether only the status of a set with all its pods has changed. Reconciling again at once would find more pods
   * ready, and write the status again, for as long as the rollout lasts.
   */
  private static boolean isStatusOnly(ReplicaSet before, ReplicaSet after) {
    return before.metadata().generation() == after.metadata().generation()
        && after.status().observedGeneration() == after.metadata().generation()
        && after.status().replicas() == ReplicaStatus.desiredReplicas(after)
        && !before.status().equals(after.status());
  }

  /** Returns a delay proportional to the set's size, so that one status update covers several pods. */
  private Duration delay(ObjectKey key, int factor) {
    int pods = owners.get(key).map(ReplicaStatus::desiredReplicas).orElse(0);
    return Duration.ofMillis(DELAY_MILLIS_PER_POD * factor * Math.min(pods, DELAY_PODS_MAX));
  }

  /** The pod's controller, or without one the owners that may adopt it. */
  private Stream<ObjectKey> ownersOf(Pod pod) {
    OwnerReferences.controllerKey(pod, owners.type()).ifPresent(key -> expectations.observeChild(key, pod));
    return OwnerReferences.controllerOrAdopters(pod, owners, kind::selector);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var found = owners.get(key);
    if (found.isEmpty()) {
      expectations.forget(key);
      return Outcome.SETTLED;
    }
    return reconcile(key, found.get());
  }

  private Outcome reconcile(ObjectKey key, ReplicaSet owner) {
    boolean caughtUp = expectations.areMet(key);
    var controlled = pods.controlledBy(owner.uid());
    var now = context.clock().instant();
    var claimed = claimActive(owner, controlled);
    var active = claimed.stream().filter(pod -> SurgePods.timeLeft(pod, claimed, now).isEmpty()).toList();
    var failure = caughtUp && !owner.isDeleting()
        ? actions.execute(step(owner, active), owner)
        : Optional.<RuntimeException>empty();
    var status = new ReplicaStatus(owner, active, now);
    writeStatus(owner, controlled, caughtUp ? status.withFailure(failure.map(Throwable::getMessage))
        : status.counted());
    if (failure.isPresent()) {
      return new Outcome.RetryWithBackoff(failure.get());
    }
    var timeLeft = caughtUp ? Optional.<Duration>empty() : Optional.of(expectations.timeLeft(key));
    return Stream.concat(Stream.concat(status.nextAvailable().stream(), timeLeft.stream()),
            claimed.stream().flatMap(pod -> SurgePods.timeLeft(pod, claimed, now).stream()))
        .min(Duration::compareTo)
        .map(Outcome::checkAgainAfter)
        .orElse(Outcome.SETTLED);
  }

  private List<Pod> claimActive(ReplicaSet owner, List<Pod> controlled) {
    var candidates = new ArrayList<>(controlled);
    candidates.addAll(pods.orphansIn(owner.namespace()));
    candidates.removeIf(pod -> !Pods.isActive(pod));
    return adoption.claim(owner, kind.selector(owner), candidates);
  }

  private ReplicaPlan.Step step(ReplicaSet owner, List<Pod> active) {
    int wanted = ReplicaStatus.desiredReplicas(owner);
    var related = active.size() > wanted ? related(owner) : List.<Pod>of();
    return ReplicaPlan.step(new ReplicaPlan.Observed(wanted, active, related, context.clock().instant()));
  }

  /** Returns the pods of this set and of its siblings under the same controller. */
  private List<Pod> related(ReplicaSet owner) {
    var parentUid = OwnerReferences.controllerUid(owner);
    var siblings = parentUid.isEmpty() ? List.of(owner) : owners.controlledBy(parentUid);
    return siblings.stream().flatMap(sibling -> pods.controlledBy(sibling.uid()).stream()).toList();
  }

  private void writeStatus(ReplicaSet owner, List<Pod> controlled, ReplicaSetStatus status) {
    boolean changed = !owner.status().sameAs(status);
    if (kind == ReplicaKind.REPLICA_SET) {
      // A missing count equals 0, because servers before 1.35 drop the field and would get the same write each time.
      long terminating = controlled.stream().filter(pod -> pod.isDeleting() && !PodPhases.isTerminal(pod)).count();
      changed |= terminating != owner.status().terminatingReplicas().orElse(0);
      status.setTerminatingReplicas((int) terminating);
    }
    if (changed) {
      context.client().updateStatus(owners.type(), owner.copy().setStatus(status));
    }
  }
}
