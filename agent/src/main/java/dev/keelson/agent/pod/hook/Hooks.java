package dev.keelson.agent.pod.hook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.probe.Commands;
import dev.keelson.agent.pod.probe.wire.Deadline;
import dev.keelson.agent.pod.probe.wire.Dial;
import dev.keelson.agent.pod.probe.wire.HttpGet;
import dev.keelson.agent.pod.probe.wire.Port;
import dev.keelson.agent.pod.probe.wire.Port.BadPort;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.release.Release;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;

/**
 * Runs the lifecycle hooks of containers. Each call blocks until the hook has finished, and returns immediately if
 * there is none.
 */
public final class Hooks {
  private static final String AGENT = "kube-lifecycle/" + Release.LATEST;

  private final Commands commands;
  private final InstantSource clock;

  public Hooks(Commands commands, InstantSource clock) {
    this.commands = commands;
    this.clock = clock;
  }

  /**
   * Runs after the container has started, without a time limit. The caller must stop the container if the hook fails.
   */
  public void postStart(ObjectNode pod, JsonNode container, String containerId, String podAddress)
      throws HookFailure, InterruptedException {
    var hook = container.path("lifecycle").path("postStart");
    try {
      run(hook, container, containerId, podAddress, Duration.ZERO);
    } catch (IOException | BadPort failure) {
      throw new HookFailure("PostStart", words(hook, pod, container, failure));
    }
  }

  /**
   * Runs before the container is stopped, which happens even if the hook fails.
   *
   * @param grace a hook that takes longer is abandoned without a failure
   */
  public void preStop(ObjectNode pod, JsonNode container, String containerId, String podAddress, Duration grace)
      throws HookFailure, InterruptedException {
    if (grace.isZero() || grace.isNegative()) {
      return;
    }
    var hook = container.path("lifecycle").path("preStop");
    var end = clock.instant().plus(grace);
    try {
      run(hook, container, containerId, podAddress, grace);
    } catch (IOException | BadPort failure) {
      if (clock.instant().isBefore(end)) {
        throw new HookFailure("PreStop", words(hook, pod, container, failure));
      }
    }
  }

  private void run(JsonNode hook, JsonNode container, String containerId, String podAddress, Duration time)
      throws IOException, BadPort, InterruptedException {
    try {
      if (hook.has("exec")) {
        execute(hook.path("exec").path("command"), containerId, time);
      } else if (hook.has("httpGet")) {
        HttpGet.of(hook.path("httpGet"), container, podAddress, AGENT).send(Deadline.in(time, clock));
      } else if (hook.has("tcpSocket")) {
        connect(hook.path("tcpSocket"), container, podAddress, time);
      } else if (hook.has("sleep")) {
        sleep(Duration.ofSeconds(hook.path("sleep").path("seconds").asLong()), time);
      }
    } catch (IOException failure) {
      // A socket that is interrupted fails in a way of its own.
      if (Thread.interrupted()) {
        throw new InterruptedException(failure.getMessage());
      }
      throw failure;
    }
  }

  private void execute(JsonNode words, String containerId, Duration time) throws IOException, InterruptedException {
    var command = words.valueStream().map(JsonNode::asText).toList();
    var result = commands.run(containerId, command, time);
    if (result.exitCode() != 0) {
      throw new IOException("command '%s' exited with %d, message: %s".formatted(String.join(" ", command),
          result.exitCode(), JsonNodeFactory.instance.textNode(result.output())));
    }
  }

  private void connect(JsonNode action, JsonNode container, String podAddress, Duration time)
      throws IOException, BadPort {
    var host = action.path("host").asText("");
    Dial.to(host.isEmpty() ? podAddress : host, Port.of(action.path("port"), container), Deadline.in(time, clock))
        .close();
  }

  private static void sleep(Duration asked, Duration max) throws InterruptedException {
    Thread.sleep(max.isZero() || asked.compareTo(max) < 0 ? asked : max);
  }

  /** {@code Exec lifecycle hook ([false]) for Container "c" in Pod "p_ns(uid)" failed - error: ...} */
  private static String words(JsonNode hook, ObjectNode pod, JsonNode container, Exception failure) {
    return "%s for Container \"%s\" in Pod \"%s_%s(%s)\" failed - error: %s".formatted(name(hook),
        container.path("name").asText(), Metadata.name(pod), Metadata.namespace(pod), Metadata.uid(pod),
        failure.getMessage());
  }

  private static String name(JsonNode hook) {
    if (hook.has("exec")) {
      var words = hook.path("exec").path("command").valueStream().map(JsonNode::asText).toList();
      return "Exec lifecycle hook ([" + String.join(" ", words) + "])";
    }
    return hook.has("httpGet")
        ? "HTTP lifecycle hook (" + hook.path("httpGet").path("path").asText() + ")"
        : "TCP lifecycle hook (" + hook.path("tcpSocket").path("port").asText() + ")";
  }
}
