package dev.keelson.agent.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.ContainerState.Done;
import dev.keelson.agent.pod.ContainerState.Idle;
import dev.keelson.agent.pod.ContainerState.Live;
import dev.keelson.agent.pod.Stage.Cause.Through;
import dev.keelson.agent.pod.Stage.Cause.Verdict;
import dev.keelson.agent.pod.Stage.Ended;
import dev.keelson.agent.pod.Stage.Initialising;
import dev.keelson.agent.pod.Stage.Preparing;
import dev.keelson.agent.pod.Stage.Restarting;
import dev.keelson.agent.pod.Stage.Working;
import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.pod.spec.PodSpec;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restores the state of a pod from its status in the API, after a restart of the agent, while the containers keep
 * running.
 *
 * <p>Containers that were starting are started again. Restart delays are forgotten, as in a restarted kubelet.
 */
public final class PodMemory {
  private final PodSpec spec;
  private final JsonNode status;

  private PodMemory(ObjectNode pod) {
    this.spec = PodSpec.of(pod);
    this.status = pod.path("status");
  }

  /** The run, if the pod was looked after before; else it is new. */
  public static Optional<PodRun> of(ObjectNode pod) {
    return pod.path("status").hasNonNull("startTime") ? Optional.of(new PodMemory(pod).run()) : Optional.empty();
  }

  private PodRun run() {
    var containers = new ArrayList<ContainerRun>();
    spec.containers().forEach(each -> containers.add(container(each)));
    var addresses = status.path("podIPs").valueStream().map(each -> each.path("ip").asText()).toList();
    var stage = stage(addresses, containers);
    if (stage instanceof Preparing) {
      containers.replaceAll(each -> Renewal.anew(each, false, spec.restartPolicy()));
    }
    var startTime = Times.parse(status.path("startTime").asText());
    return new PodRun(spec, stage, containers, startTime, addresses);
  }

  private Stage stage(List<String> addresses, List<ContainerRun> containers) {
    var phase = status.path("phase").asText();
    if (phase.equals(Phase.FAILED.text()) || phase.equals(Phase.SUCCEEDED.text())) {
      var reason = status.path("reason").asText("");
      return new Ended(reason.isEmpty() ? new Through() : new Verdict(reason, status.path("message").asText("")));
    }
    if (addresses.isEmpty()) {
      return new Preparing();
    }
    if (status.path("conditions").valueStream().anyMatch(each ->
        each.path("type").asText().equals(RestartAll.CONDITION) && each.path("status").asText().equals("True"))) {
      return new Restarting(Instant.EPOCH);
    }
    boolean worked = containers.stream().anyMatch(
        each -> each.is(ContainerRole.MAIN) && (each.isAlive() || each.last().isPresent()) && !awaitsRestart(each));
    return worked ? new Working() : new Initialising();
  }

  /** Its earlier run does not show that the init containers have completed, because they run again. */
  private boolean awaitsRestart(ContainerRun main) {
    return status.path("containerStatuses").valueStream().anyMatch(each ->
        each.path("name").asText().equals(main.name())
            && each.at("/state/waiting/reason").asText().equals(RestartAll.WAITING));
  }

  private ContainerRun container(ContainerSpec asked) {
    var reported = Stream.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
        .flatMap(list -> status.path(list).valueStream())
        .filter(each -> each.path("name").asText().equals(asked.name())).findFirst();
    return reported.map(each -> container(asked, each)).orElseGet(() -> ContainerRun.of(asked));
  }

  private ContainerRun container(ContainerSpec asked, JsonNode reported) {
    var ended = terminated(reported.path("state"));
    var earlier = terminated(reported.path("lastState"));
    var id = reported.path("containerID").asText("");
    boolean recursive = reported.path("volumeMounts").findValuesAsText("recursiveReadOnly").contains("Enabled");
    var instance = Optional
        .of(new Instance(id, reported.path("image").asText(), reported.path("imageID").asText(), recursive,
            ContainerUser.in(reported)))
        .filter(_ -> !id.isEmpty());
    return new ContainerRun(asked, state(asked, reported, ended), reported.path("restartCount").asInt(), instance,
        ended.or(() -> earlier), ended.flatMap(_ -> earlier), RetryDelay.NONE, RetryDelay.NONE);
  }

  private ContainerState state(ContainerSpec asked, JsonNode reported, Optional<Termination> ended) {
    var running = reported.path("state").path("running");
    if (!running.isMissingNode()) {
      // A container that had not started yet was not ready either; without a probe, nothing would set it to ready
      // later.
      boolean ready = reported.path("ready").asBoolean() || !asked.json().has("readinessProbe");
      return new Live(time(running.path("startedAt")), reported.path("started").asBoolean(true), ready);
    }
    boolean stays = ended.isPresent()
        && !asked.startsAgain(ended.get().exitCode(), spec.restartPolicy());
    return stays ? new Done() : new Idle();
  }

  private static Optional<Termination> terminated(JsonNode state) {
    var how = state.path("terminated");
    return how.isMissingNode() ? Optional.empty() : Optional.of(new Termination(how.path("exitCode").asInt(),
        how.path("reason").asText(), how.path("message").asText(""), time(how.path("startedAt")),
        time(how.path("finishedAt")), how.path("containerID").asText("")));
  }

  private static Instant time(JsonNode text) {
    return text.isTextual() ? Times.parse(text.asText()) : Instant.EPOCH;
  }
}
