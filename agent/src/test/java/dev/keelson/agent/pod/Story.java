package dev.keelson.agent.pod;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.spec.RunSpec;
import dev.keelson.agent.pod.status.PodStatuses;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A pod whose runtime is the test: signals go in, and what is asked for and reported can be looked at. */
final class Story {
  static final Instant START = Instant.parse("2026-11-21T22:00:00Z");
  private static final ObjectMapper JSON = new ObjectMapper();

  final ObjectNode pod;
  final List<String> events = new ArrayList<>();
  final List<String> asked = new ArrayList<>();
  Instant now = START;
  private PodRun run;

  private Story(ObjectNode pod) {
    this.pod = pod;
    var step = PodStateMachine.begin(RunSpec.of(Pod.of(pod)), now);
    this.run = step.run();
    note(step);
  }

  /** A pod with this spec, in JSON with single quotes. */
  static Story of(String spec) {
    var pod = JSON.createObjectNode();
    pod.putObject("metadata").put("name", "p").put("namespace", "ns").put("uid", "u1");
    pod.set("spec", json(spec));
    pod.putObject("status");
    return new Story(pod);
  }

  /** One container {@code c} with this policy. */
  static Story single(String restartPolicy) {
    return of("{'restartPolicy': '" + restartPolicy + "', 'containers': [{'name': 'c', 'image': 'nginx'}]}");
  }

  static JsonNode json(String text) {
    try {
      return JSON.readTree(text.replace('\'', '"'));
    } catch (JsonProcessingException wrong) {
      throw new IllegalArgumentException(text, wrong);
    }
  }

  Story receives(Signal signal) {
    var step = PodStateMachine.on(run, signal, now);
    run = step.run();
    note(step);
    pod.set("status", status());
    return this;
  }

  /** A new agent continues from the pod's status. */
  Story resumed() {
    var step = PodStateMachine.resume(PodRunRestorer.of(Pod.of(pod)).orElseThrow(), now);
    run = step.run();
    asked.clear();
    note(step);
    return this;
  }

  private void note(Step step) {
    for (var action : step.actions()) {
      switch (action) {
        case Action.RecordEvent event ->
            events.add((event.warning() ? "! " : "") + event.reason() + ": " + event.message());
        case Action.CreateSandbox _ -> asked.add("prepare");
        case Action.KillContainer kill -> asked.add("kill " + kill.container().name());
        case Action.RemoveSandbox _ -> asked.add("clear");
        case Action.PullImage fetch -> asked.add("fetch " + fetch.container().name());
        case Action.StartContainer begin -> asked.add("begin " + begin.container().name() + " " + begin.attempt());
        case Action.StopContainer halt -> asked.add("halt " + halt.container().name() + " " + halt.grace().toSeconds());
      }
    }
  }

  /** What was asked to be cleared away is gone. */
  Story cleared() {
    return receives(new Signal.SandboxRemoved());
  }

  Story sandboxed() {
    return receives(new Signal.SandboxCreated(List.of("10.0.0.7")));
  }

  Story starts(String container) {
    receives(new Signal.ImagePulled(container, Optional.empty()));
    return receives(
        new Signal.Started(container, new Instance("hollow://" + container, "docker.io/" + container, "id")));
  }

  Story exits(String container, int code) {
    return receives(new Signal.Exited(container, ContainerExit.of(code)));
  }

  Story after(long seconds) {
    now = now.plusSeconds(seconds);
    return receives(new Signal.Tick());
  }

  Story deleted(long graceSeconds) {
    pod.withObjectProperty("metadata").put("deletionTimestamp", now.toString())
        .put("deletionGracePeriodSeconds", graceSeconds);
    return receives(new Signal.SpecChanged(RunSpec.of(Pod.of(pod))));
  }

  PodRun run() {
    return run;
  }

  ObjectNode status() {
    return PodStatuses.of(run, Pod.of(pod), PodStatus.of(pod.path("status")), List.of("192.168.0.1"), now)
        .tree();
  }

  /** What was asked of the runtime since the last look. */
  String asked() {
    var all = String.join(", ", asked);
    asked.clear();
    return all;
  }

  /** Phase, and each container as a person would say it. */
  String shown() {
    var status = status();
    return status.path("phase").asText() + containers(status.path("initContainerStatuses"))
        + containers(status.path("containerStatuses"));
  }

  /** The ephemeral container, likewise. */
  String ephemeral() {
    return state(status().path("ephemeralContainerStatuses").path(0));
  }

  private static String containers(JsonNode statuses) {
    return statuses.valueStream().map(each -> " " + each.path("name").asText() + "=" + state(each))
        .collect(Collectors.joining());
  }

  private static String state(JsonNode status) {
    var state = status.path("state");
    var what = state.has("running") ? "running" : state.has("waiting")
        ? state.path("waiting").path("reason").asText()
        : state.path("terminated").path("reason").asText() + state.path("terminated").path("exitCode").asInt();
    int restarts = status.path("restartCount").asInt();
    return what + (status.path("ready").asBoolean() ? "+" : "") + (restarts == 0 ? "" : "x" + restarts);
  }

  /** {@code Ready=False ContainersNotReady ...} */
  String condition(String type) {
    return status().path("conditions").valueStream().filter(each -> each.path("type").asText().equals(type))
        .map(each -> (each.path("status").asText() + " " + each.path("reason").asText("") + " "
            + each.path("message").asText("")).strip())
        .findFirst().orElse("none");
  }

  static Duration seconds(long count) {
    return Duration.ofSeconds(count);
  }
}
