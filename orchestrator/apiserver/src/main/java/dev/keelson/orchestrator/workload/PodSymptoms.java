package dev.keelson.orchestrator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Diagnoses a pod. */
final class PodSymptoms {
  /** Pulling an image, passing a first probe and stopping may each take this long. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  /** A container that keeps crashing is Ready for a moment after each restart. */
  private static final Duration STABLE_AFTER = Duration.ofMinutes(1);
  private static final int CRASH_LOOP_RESTARTS = 2;
  private static final String CRASH_LOOP = "CrashLoopBackOff";
  private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");

  private PodSymptoms() {}

  static Optional<Symptom> of(JsonNode pod) {
    var status = pod.path("status");
    var created = pod.at("/metadata/creationTimestamp");
    if (pod.at("/metadata/deletionTimestamp").isTextual()) {
      return Optional.of(Symptom.failing("Terminating", "Its node or a finalizer has not finished the deletion.")
          .after(pod.at("/metadata/deletionTimestamp"), PATIENCE));
    }
    return switch (status.path("phase").asText()) {
      case "Succeeded" -> Optional.empty();
      // A controller replaces its failed pods, or fails itself.
      case "Failed" -> pod.at("/metadata/ownerReferences").isEmpty() ? Optional.of(failed(pod)) : Optional.empty();
      case "Running" -> ofContainers(status)
          .or(() -> Symptom.condition(pod, "Ready", "False").map(PodSymptoms::notReady))
          .or(() -> containers(status).flatMap(each -> justRestarted(each).stream()).findFirst());
      default -> Symptom.condition(pod, "PodScheduled", "False").map(PodSymptoms::unscheduled)
          .or(() -> ofContainers(status))
          .or(() -> Optional.of(Symptom.failing("Pending", pod.at("/spec/nodeName").asText().isEmpty()
              ? "No scheduler has assigned it to a node." : "Its containers have not started.")
              .after(created, PATIENCE)));
    };
  }

  private static Symptom notReady(JsonNode condition) {
    return Symptom.failing("NotReady", condition.path("message").asText())
        .after(condition.path("lastTransitionTime"), PATIENCE);
  }

  private static Symptom unscheduled(JsonNode condition) {
    var reason = condition.path("reason").asText("Unschedulable");
    // The part about preemption repeats the count of nodes, and hides the cause.
    var message = condition.path("message").asText().replaceFirst("(?s) preemption: .*", "");
    return reason.equals("SchedulingGated") ? Symptom.progressing(reason, message) : Symptom.failing(reason, message);
  }

  private static Symptom failed(JsonNode pod) {
    var status = pod.path("status");
    return containers(status).filter(each -> each.at("/state/terminated/exitCode").asInt() != 0).findFirst()
        .filter(_ -> !status.has("reason"))
        .map(each -> Symptom.failing("Failed", exit(each, each.at("/state/terminated")))
            .until(each.at("/state/terminated/finishedAt"), Symptom.FAILURE_SHOWN))
        .orElseGet(() -> Symptom.failing(status, "Failed").until(
            status.has("conditions") ? lastTransition(status) : pod.at("/metadata/creationTimestamp"),
            Symptom.FAILURE_SHOWN));
  }

  private static JsonNode lastTransition(JsonNode status) {
    return status.path("conditions").valueStream().map(each -> each.path("lastTransitionTime"))
        .max(Comparator.comparing(JsonNode::asText)).orElse(status.path("startTime"));
  }

  private static Stream<JsonNode> containers(JsonNode status) {
    return Stream.of("initContainerStatuses", "containerStatuses").flatMap(field -> status.path(field).valueStream());
  }

  private static Optional<Symptom> ofContainers(JsonNode status) {
    return containers(status).flatMap(each -> ofContainer(each).stream()).findFirst();
  }

  private static Optional<Symptom> ofContainer(JsonNode container) {
    var state = container.path("state");
    var last = container.at("/lastState/terminated");
    var waiting = state.at("/waiting/reason").asText();
    if (waiting.equals(CRASH_LOOP) && last.isObject()) {
      return Optional.of(Symptom.failing(CRASH_LOOP, exit(container, last)));
    }
    if (!STARTING.contains(waiting)) {
      return Optional.of(Symptom.failing(state.path("waiting"), waiting));
    }
    return keepsCrashing(container, state.path("terminated"));
  }

  private static Optional<Symptom> justRestarted(JsonNode container) {
    return keepsCrashing(container, container.at("/lastState/terminated"))
        .map(symptom -> symptom.until(container.at("/state/running/startedAt"), STABLE_AFTER));
  }

  private static Optional<Symptom> keepsCrashing(JsonNode container, JsonNode terminated) {
    return container.path("restartCount").asInt() >= CRASH_LOOP_RESTARTS && terminated.path("exitCode").asInt() != 0
        ? Optional.of(Symptom.failing(CRASH_LOOP, exit(container, terminated))) : Optional.empty();
  }

  private static String exit(JsonNode container, JsonNode terminated) {
    int restarts = container.path("restartCount").asInt();
    return "Container " + container.path("name").asText()
        + (terminated.path("reason").asText().equals("OOMKilled")
            ? " ran out of memory" : " exited with code " + terminated.path("exitCode").asInt())
        + (restarts == 0 ? "." : "; it has restarted " + (restarts == 1 ? "once." : restarts + " times."));
  }
}
