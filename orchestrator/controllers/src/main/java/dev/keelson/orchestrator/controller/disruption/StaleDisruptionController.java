package dev.keelson.orchestrator.controller.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodPhase;
import dev.keelson.orchestrator.value.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Removes the condition DisruptionTarget from a pod that still exists two minutes later. */
public final class StaleDisruptionController implements Controller {
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final String CONDITION = "DisruptionTarget";

  /** A kubelet that ends a pod itself may take as long as it likes. */
  private static final String BY_KUBELET = "TerminationByKubelet";

  private final ApiClient client;
  private final InstantSource clock;
  private final Indexer pods;

  public StaleDisruptionController(ControllerContext context) {
    client = context.client();
    clock = context.clock();
    pods = context.informers().of(ResourceTypes.PODS);
  }

  @Override
  public String name() {
    return "disruption-leftovers";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(ResourceTypes.PODS, (_, after) ->
        after.filter(pod -> since(pod).isPresent()).map(ObjectKey::of).ifPresent(sources::wake));
  }

  /** When it was said that the pod would have to go, if nothing has come of that yet. */
  private static Optional<Instant> since(ObjectNode pod) {
    return Pods.isDeleting(pod) || PodPhase.isEnded(pod)
        ? Optional.empty()
        : Conditions.find(pod, CONDITION)
            .filter(condition -> condition.path("status").asText("").equals("True"))
            .filter(condition -> !condition.path("reason").asText("").equals(BY_KUBELET))
            .map(StaleDisruptionController::time);
  }

  private static Instant time(JsonNode condition) {
    var text = condition.path("lastTransitionTime").asText("");
    return text.isEmpty() ? Instant.EPOCH : Times.parse(text);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var pod = pods.get(key);
    var since = pod.flatMap(StaleDisruptionController::since);
    if (pod.isEmpty() || since.isEmpty()) {
      return Outcome.SETTLED;
    }
    var left = Duration.between(clock.instant(), since.get().plus(PATIENCE));
    if (left.isPositive()) {
      return Outcome.checkAgainAfter(left);
    }
    var body = JsonNodeFactory.instance.objectNode();
    // Somebody may have said it again, which the informer has not received yet.
    body.putObject("metadata").put("uid", Metadata.uid(pod.get()))
        .put("resourceVersion", Metadata.resourceVersion(pod.get()));
    var condition = body.putObject("status").putArray("conditions").addObject().put("type", CONDITION)
        .put("status", "False").put("lastTransitionTime", Times.seconds(clock.instant()));
    Conditions.observe(condition, pod.get());
    client.patch(ResourceTypes.PODS, key, Patch.strategic(body).status());
    return Outcome.SETTLED;
  }
}
