package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.UpdateBatcher;
import dev.keelson.orchestrator.controller.pods.Adoption;
import dev.keelson.orchestrator.controller.pods.Expectations;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The controller of Deployments. Runs on ControlLoop workers. */
public final class DeploymentController implements Controller {
  private final ControllerContext context;
  private final Lister<Deployment> deployments;
  private final Lister<ReplicaSet> sets;
  private final Lister<Pod> pods;
  private final Expectations expectations;
  private final Adoption<ReplicaSet> adoption;
  private final UpdateBatcher batcher;
  private final Instant startTime;

  public DeploymentController(ControllerContext context) {
    this.context = context;
    deployments = context.informers().of(Deployment.TYPE);
    sets = context.informers().of(ReplicaSet.TYPE);
    pods = context.informers().of(Pod.TYPE);
    expectations = new Expectations(sets, context.clock());
    adoption = new Adoption<>(context.client(), Deployment.TYPE, ReplicaSet.TYPE);
    batcher = new UpdateBatcher(context.clock());
    startTime = context.clock().instant();
  }

  @Override
  public String name() {
    return "deployment";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Deployment.TYPE, (before, after) -> {
      var key = ObjectKey.of(after.or(() -> before).orElseThrow());
      if (before.map(old -> old.metadata().generation()).equals(after.map(now -> now.metadata().generation()))) {
        batcher.enqueue(sources, key);
      } else {
        sources.enqueue(key);
      }
    });
    batcher.on(sources, ReplicaSet.TYPE, this::ownersOf);
    sources.on(Pod.TYPE, this::recreatedBy);
  }

  private Stream<ObjectKey> ownersOf(ReplicaSet set) {
    OwnerReferences.controllerKey(set, Deployment.TYPE).ifPresent(key -> expectations.observeChild(key, set));
    return OwnerReferences.controllerOrAdopters(set, deployments, DeploymentController::selector);
  }

  /** Returns the pod's Deployment if its strategy is Recreate, which waits for old pods to terminate. */
  private Stream<ObjectKey> recreatedBy(Pod pod) {
    return OwnerReferences.controllerKey(pod, ReplicaSet.TYPE).stream()
        .flatMap(key -> sets.get(key).stream())
        .flatMap(set -> OwnerReferences.controllerKey(set, Deployment.TYPE).stream())
        .filter(key -> deployments.get(key).filter(each -> Rollout.of(each, List.of()).recreates()).isPresent());
  }

  private static LabelSelector selector(Deployment deployment) {
    return LabelSelector.of(deployment.spec().selector());
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var found = deployments.get(key);
    if (found.isEmpty()) {
      expectations.forget(key);
      return Outcome.SETTLED;
    }
    var deployment = found.get();
    if (selector(deployment).isEverything()) {
      return reportSelectingAll(deployment);
    }
    // The sizes depend on each other, so wait until the cache shows the previous writes.
    if (!expectations.areMet(key)) {
      return Outcome.checkAgainAfter(expectations.timeLeft(key));
    }
    return new DeploymentActions(context, expectations, observe(deployment), startTime).run();
  }

  private Rollout observe(Deployment deployment) {
    var candidates = new ArrayList<>(sets.controlledBy(deployment.uid()));
    candidates.addAll(sets.orphansIn(deployment.namespace()));
    var rollout = Rollout.of(deployment, adoption.claim(deployment, selector(deployment), candidates));
    return rollout.withOldPodsRunning(rollout.recreates() && rollout.old().stream()
        .flatMap(set -> pods.controlledBy(set.uid()).stream())
        .anyMatch(pod -> !PodPhases.isTerminal(pod)));
  }

  private Outcome reportSelectingAll(Deployment deployment) {
    context.events().record(deployment, EventType.WARNING, "SelectingAll",
        "This deployment is selecting all pods. A non-empty selector is required.");
    var updated = deployment.copy();
    updated.editStatus().setObservedGeneration(deployment.metadata().generation());
    if (!updated.sameAs(deployment)) {
      context.client().updateStatus(Deployment.TYPE, updated);
    }
    return Outcome.SETTLED;
  }
}
