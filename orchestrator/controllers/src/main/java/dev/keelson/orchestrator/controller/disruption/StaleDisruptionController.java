package dev.keelson.orchestrator.controller.disruption;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Resets the condition DisruptionTarget of a pod that still runs two minutes later. Runs on ControlLoop workers. */
public final class StaleDisruptionController implements Controller {
  static final Duration STALE_AFTER = Duration.ofMinutes(2);

  private static final String CONDITION = "DisruptionTarget";

  /** The reason for which the condition never goes stale: the kubelet itself is terminating the pod. */
  private static final String BY_KUBELET = "TerminationByKubelet";

  private final ApiClient client;
  private final InstantSource clock;
  private final Lister<Pod> pods;

  public StaleDisruptionController(ControllerContext context) {
    client = context.client();
    clock = context.clock();
    pods = context.informers().of(Pod.TYPE);
  }

  @Override
  public String name() {
    return "disruption-leftovers";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Pod.TYPE, (_, after) ->
        after.filter(pod -> conditionSetAt(pod).isPresent()).map(ObjectKey::of).ifPresent(sources::enqueue));
  }

  /** Returns when the condition was set, if the pod is still running and not being deleted. */
  private static Optional<Instant> conditionSetAt(Pod pod) {
    return pod.isDeleting() || PodPhases.isTerminal(pod)
        ? Optional.empty()
        : pod.status().condition(CONDITION)
            .filter(condition -> condition.isTrue() && !condition.reason().equals(BY_KUBELET))
            .map(condition -> condition.lastTransitionTime().orElse(Instant.EPOCH));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var pod = pods.get(key);
    var since = pod.flatMap(StaleDisruptionController::conditionSetAt);
    if (pod.isEmpty() || since.isEmpty()) {
      return Outcome.SETTLED;
    }
    var left = Duration.between(clock.instant(), since.get().plus(STALE_AFTER));
    if (left.isPositive()) {
      return Outcome.checkAgainAfter(left);
    }
    var body = Pod.empty();
    // The precondition protects a condition that was set again since the pod was cached.
    body.editMetadata().setUid(pod.get().uid())
        .setResourceVersion(pod.get().metadata().resourceVersion());
    var condition = PodCondition.empty().setType(CONDITION).setStatus("False").setLastTransitionTime(clock.instant());
    Conditions.stampGeneration(condition, pod.get());
    body.editStatus().setConditions(List.of(condition));
    client.patch(Pod.TYPE, key, Patch.strategic(body).status());
    return Outcome.SETTLED;
  }
}
