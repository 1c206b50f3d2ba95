package dev.keelson.orchestrator.controller.replica;

import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.pods.Expectations;
import dev.keelson.orchestrator.controller.pods.PodWriter;
import dev.keelson.orchestrator.controller.pods.SlowStart;
import dev.keelson.orchestrator.controller.pods.Templates;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Executes a {@link ReplicaPlan}, and records which changes to expect in the cache. Thread-safe. */
final class ReplicaActions {
  private final PodWriter pods;
  private final Expectations expectations;
  private final SlowStart slowStart;

  ReplicaActions(ControllerContext context, Expectations expectations) {
    this.slowStart = new SlowStart(context.threads());
    this.pods = new PodWriter(context.client(), context.events());
    this.expectations = expectations;
  }

  /** Returns the failure, or empty if everything was done. */
  Optional<RuntimeException> execute(ReplicaPlan.Step step, ReplicaSet owner) {
    return switch (step) {
      case ReplicaPlan.Step.Nothing() -> Optional.empty();
      case ReplicaPlan.Step.Create(var count) -> create(owner, count);
      case ReplicaPlan.Step.Delete(var surplus) -> delete(owner, surplus);
    };
  }

  private Optional<RuntimeException> create(ReplicaSet owner, int count) {
    var pod = Templates.pod(owner.spec().template(), owner);
    var key = ObjectKey.of(owner);
    Runnable creation = () -> expectations.expectCreation(key, pods.create(pod.copy(), owner));
    // A terminating namespace needs no pods, so a rejection there is not a failure.
    return slowStart.run(Collections.nCopies(count, creation)).failure()
        .filter(failure -> !PodWriter.isTerminatingNamespace(failure));
  }

  private Optional<RuntimeException> delete(ReplicaSet owner, List<Pod> surplus) {
    var key = ObjectKey.of(owner);
    List<Runnable> deletions = surplus.stream().<Runnable>map(pod -> () -> {
      pods.delete(pod, owner);
      expectations.expectDeletion(key, pod);
    }).toList();
    return slowStart.runAll(deletions).stream().findFirst();
  }
}
