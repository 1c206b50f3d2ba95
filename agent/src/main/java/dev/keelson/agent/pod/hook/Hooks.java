package dev.keelson.agent.pod.hook;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.agent.pod.probe.ContainerExec;
import dev.keelson.agent.pod.probe.wire.Deadline;
import dev.keelson.agent.pod.probe.wire.Dial;
import dev.keelson.agent.pod.probe.wire.HttpGet;
import dev.keelson.agent.pod.probe.wire.Port;
import dev.keelson.agent.pod.probe.wire.Port.BadPort;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.LifecycleHandler;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.TCPSocketAction;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** Runs the lifecycle hooks of containers. Each call blocks until the hook, if there is one, has finished. */
public final class Hooks {
  private static final String USER_AGENT = "kube-lifecycle/" + Release.LATEST;

  private final ContainerExec commands;
  private final InstantSource clock;

  public Hooks(ContainerExec commands, InstantSource clock) {
    this.commands = commands;
    this.clock = clock;
  }

  /** Runs the hook without a time limit. The caller must stop the container if the hook fails. */
  public void postStart(Pod pod, Container container, String containerId, String podAddress)
      throws HookFailure, InterruptedException {
    var hook = container.lifecycle().postStart();
    try {
      run(hook, container, containerId, podAddress, Duration.ZERO);
    } catch (IOException | BadPort failure) {
      throw new HookFailure("PostStart", message(hook, pod, container, failure));
    }
  }

  /**
   * Runs before the container is stopped, which happens even if the hook fails.
   *
   * @param grace a hook that takes longer is abandoned without a failure
   */
  public void preStop(Pod pod, Container container, String containerId, String podAddress, Duration grace)
      throws HookFailure, InterruptedException {
    if (grace.isZero() || grace.isNegative()) {
      return;
    }
    var hook = container.lifecycle().preStop();
    var end = clock.instant().plus(grace);
    try {
      run(hook, container, containerId, podAddress, grace);
    } catch (IOException | BadPort failure) {
      if (clock.instant().isBefore(end)) {
        throw new HookFailure("PreStop", message(hook, pod, container, failure));
      }
    }
  }

  private void run(LifecycleHandler hook, Container container, String containerId, String podAddress, Duration timeout)
      throws IOException, BadPort, InterruptedException {
    try {
      if (hook.hasExec()) {
        execute(hook.exec().command(), containerId, timeout);
      } else if (hook.hasHttpGet()) {
        HttpGet.of(hook.httpGet(), container, podAddress, USER_AGENT).send(Deadline.in(timeout, clock));
      } else if (hook.hasTcpSocket()) {
        connect(hook.tcpSocket(), container, podAddress, timeout);
      } else if (hook.hasSleep()) {
        sleep(Duration.ofSeconds(hook.sleep().seconds()), timeout);
      }
    } catch (IOException failure) {
      // An interrupt shows up as an IOException of the socket.
      if (Thread.interrupted()) {
        throw new InterruptedException(failure.getMessage());
      }
      throw failure;
    }
  }

  private void execute(List<String> command, String containerId, Duration timeout)
      throws IOException, InterruptedException {
    var result = commands.run(containerId, command, timeout);
    if (result.exitCode() != 0) {
      throw new IOException("command '%s' exited with %d, message: %s".formatted(String.join(" ", command),
          result.exitCode(), JsonNodeFactory.instance.textNode(result.output())));
    }
  }

  private void connect(TCPSocketAction action, Container container, String podAddress, Duration timeout)
      throws IOException, BadPort {
    var host = action.host();
    Dial.to(host.isEmpty() ? podAddress : host, Port.of(action.port(), container), Deadline.in(timeout, clock))
        .close();
  }

  private static void sleep(Duration requested, Duration max) throws InterruptedException {
    Thread.sleep(max.isZero() || requested.compareTo(max) < 0 ? requested : max);
  }

  /** Formats {@code Exec lifecycle hook ([false]) for Container "c" in Pod "p_ns(uid)" failed - error: ...} */
  private static String message(LifecycleHandler hook, Pod pod, Container container, Exception failure) {
    return "%s for Container \"%s\" in Pod \"%s_%s(%s)\" failed - error: %s".formatted(name(hook),
        container.name(), pod.name(), pod.namespace(), pod.uid(), failure.getMessage());
  }

  private static String name(LifecycleHandler hook) {
    if (hook.hasExec()) {
      return "Exec lifecycle hook ([" + String.join(" ", hook.exec().command()) + "])";
    }
    return hook.hasHttpGet()
        ? "HTTP lifecycle hook (" + hook.httpGet().path() + ")"
        : "TCP lifecycle hook (" + hook.tcpSocket().port() + ")";
  }
}
