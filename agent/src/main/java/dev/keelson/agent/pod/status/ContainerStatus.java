package dev.keelson.agent.pod.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.ContainerRun;
import dev.keelson.agent.pod.ContainerState.Crashed;
import dev.keelson.agent.pod.ContainerState.CreateFailed;
import dev.keelson.agent.pod.ContainerState.Creating;
import dev.keelson.agent.pod.ContainerState.Done;
import dev.keelson.agent.pod.ContainerState.FetchDelayed;
import dev.keelson.agent.pod.ContainerState.FetchFailed;
import dev.keelson.agent.pod.ContainerState.Fetching;
import dev.keelson.agent.pod.ContainerState.Halting;
import dev.keelson.agent.pod.ContainerState.Idle;
import dev.keelson.agent.pod.ContainerState.Live;
import dev.keelson.agent.pod.Instance;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.RestartAll;
import dev.keelson.agent.pod.Stage.Suspended;
import dev.keelson.agent.pod.Termination;
import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;

/** An item of {@code containerStatuses} or {@code initContainerStatuses}. */
final class ContainerStatus {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private ContainerStatus() {}

  static ObjectNode of(ContainerRun run, PodRun pod) {
    var status = JSON.objectNode();
    status.put("name", run.name());
    status.set("state", state(run, pod));
    status.set("lastState", lastState(run, pod));
    status.put("ready", isReady(run));
    status.put("restartCount", run.restarts());
    status.put("image", run.instance().map(Instance::image).orElse(run.spec().image()));
    status.put("imageID", run.instance().map(Instance::imageId).orElse(""));
    run.instance().map(Instance::id).filter(id -> !id.isEmpty()).ifPresent(id -> status.put("containerID", id));
    if (!run.is(ContainerRole.EPHEMERAL)) {
      status.put("started", run.isStarted());
    }
    run.instance().flatMap(Instance::user).ifPresent(user -> user.addTo(status));
    mounts(run.spec().json().path("volumeMounts"), run.instance().filter(Instance::recursiveIfPossible).isPresent(),
        status);
    return status;
  }

  /** An init container that is through counts as ready, an ephemeral one never does. */
  private static boolean isReady(ContainerRun run) {
    return switch (run.spec().role()) {
      case INIT -> run.hasSucceeded();
      case SIDECAR, MAIN -> run.isReady();
      case EPHEMERAL -> false;
    };
  }

  private static ObjectNode state(ContainerRun run, PodRun pod) {
    return switch (run.state()) {
      case Live live -> running(live);
      case Halting halting -> running(halting.was());
      case Done _ -> run.last().map(ContainerStatus::terminated).orElseGet(JSON::objectNode);
      case Crashed _ -> isPaused(run) ? paused(run, pod) : ended(run, pod);
      case Idle _ when pod.stage() instanceof Suspended ->
          waiting("NodeShutdown", "The container starts when its node has booted.");
      case Idle _ when run.last().isPresent() && pod.spec().mayRestartAll() ->
          waiting(RestartAll.WAITING, "The container is removed because RestartAllContainers in place");
      case Idle _, Fetching _, Creating _ ->
          wouldBeFinal(run, pod) ? waiting("ContainerCreating", "") : ended(run, pod);
      case FetchFailed failed -> waiting(failed.reason(), failed.message());
      case FetchDelayed delayed -> waiting("ImagePullBackOff",
          "Back-off pulling image \"" + delayed.image() + "\": ErrImagePull: " + delayed.message());
      case CreateFailed failed -> waiting(failed.reason(), failed.message());
    };
  }

  /** Until it runs again, a container that ended is shown as it ended. */
  private static ObjectNode ended(ContainerRun run, PodRun pod) {
    return run.last().map(ContainerStatus::terminated).orElseGet(() -> waiting(
        pod.inits().findAny().isPresent() ? "PodInitializing" : "ContainerCreating", ""));
  }

  /** Whether the API or the next agent could take the container for finished if its state showed its last end. */
  private static boolean wouldBeFinal(ContainerRun run, PodRun pod) {
    return run.last().filter(end -> pod.spec().mayRestartAll()
        || (run.is(ContainerRole.MAIN) && !run.spec().startsAgain(end.exitCode(), pod.spec().restartPolicy())))
        .isPresent();
  }

  private static boolean isPaused(ContainerRun run) {
    return !run.crashes().delay().isZero();
  }

  private static ObjectNode paused(ContainerRun run, PodRun pod) {
    var spec = pod.spec();
    return waiting("CrashLoopBackOff", "back-off %s restarting failed container=%s pod=%s_%s(%s)".formatted(
        GoDuration.format(run.crashes().delay()), run.name(), spec.name(), spec.namespace(), spec.uid()));
  }

  /** The newest end that {@code state} does not show. */
  private static ObjectNode lastState(ContainerRun run, PodRun pod) {
    boolean further = switch (run.state()) {
      case Live _, Halting _, FetchFailed _, FetchDelayed _, CreateFailed _ -> true;
      case Crashed _ -> isPaused(run);
      case Idle _ -> pod.stage() instanceof Suspended || wouldBeFinal(run, pod);
      case Fetching _, Creating _ -> wouldBeFinal(run, pod);
      case Done _ -> false;
    };
    return (further ? run.last() : run.beforeLast()).map(ContainerStatus::terminated).orElseGet(JSON::objectNode);
  }

  private static ObjectNode running(Live live) {
    var state = JSON.objectNode();
    state.putObject("running").put("startedAt", Times.seconds(live.startedAt()));
    return state;
  }

  private static ObjectNode waiting(String reason, String message) {
    var state = JSON.objectNode();
    var waiting = state.putObject("waiting").put("reason", reason);
    if (!message.isEmpty()) {
      waiting.put("message", message);
    }
    return state;
  }

  private static ObjectNode terminated(Termination how) {
    var state = JSON.objectNode();
    var terminated = state.putObject("terminated").put("exitCode", how.exitCode()).put("reason", how.reason());
    if (!how.message().isEmpty()) {
      terminated.put("message", how.message());
    }
    time(terminated, "startedAt", how.startedAt());
    time(terminated, "finishedAt", how.finishedAt());
    if (!how.id().isEmpty()) {
      terminated.put("containerID", how.id());
    }
    return state;
  }

  private static void time(ObjectNode state, String field, Instant time) {
    if (time.equals(Instant.EPOCH)) {
      state.putNull(field);
    } else {
      state.put(field, Times.seconds(time));
    }
  }

  /** Since 1.31, kubelet reports for each read-only mount whether it is recursive. */
  private static void mounts(JsonNode asked, boolean recursiveIfPossible, ObjectNode status) {
    if (asked.isEmpty()) {
      return;
    }
    var mounts = status.putArray("volumeMounts");
    for (var each : asked) {
      var mount = mounts.addObject().put("name", each.path("name").asText())
          .put("mountPath", each.path("mountPath").asText());
      if (each.path("readOnly").asBoolean(false)) {
        var mode = each.path("recursiveReadOnly").asText("");
        boolean recursive = mode.equals("Enabled") || (mode.equals("IfPossible") && recursiveIfPossible);
        mount.put("readOnly", true).put("recursiveReadOnly", recursive ? "Enabled" : "Disabled");
      }
    }
  }
}
