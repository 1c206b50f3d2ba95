package dev.keelson.agent.pod.probe;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.Environment;
import dev.keelson.agent.pod.probe.ProbeResult.Verdict;
import dev.keelson.agent.pod.probe.wire.Deadline;
import dev.keelson.agent.pod.probe.wire.Dial;
import dev.keelson.agent.pod.probe.wire.GrpcHealthCheck;
import dev.keelson.agent.pod.probe.wire.HttpGet;
import dev.keelson.agent.pod.probe.wire.Port;
import dev.keelson.agent.pod.probe.wire.Port.BadPort;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ExecAction;
import dev.keelson.orchestrator.types.core.v1.GRPCAction;
import dev.keelson.orchestrator.types.core.v1.Probe;
import dev.keelson.orchestrator.types.core.v1.TCPSocketAction;
import dev.keelson.orchestrator.value.IntOrString;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Creates the handlers for the probes of one container.
 *
 * @param container the container's spec, for its variables and the names of its ports
 */
record ProbeHandlers(ContainerExec commands, InstantSource clock, Container container, String containerId,
    String podAddress) {
  /** The User-Agent of kubelet; some servers accept its requests without authentication. */
  private static final String USER_AGENT = "kube-probe/" + Release.LATEST;

  private static final int SUCCESS_FROM = 200;
  private static final int REDIRECT_FROM = 300;
  private static final int FAILURE_FROM = 400;

  /** The API's validation ensures that a probe has exactly one action. */
  ProbeHandler of(Probe probe, Duration timeout) {
    if (probe.hasExec()) {
      return () -> exec(probe.exec(), timeout);
    }
    if (probe.hasHttpGet()) {
      return withPort(() -> get(HttpGet.of(probe.httpGet(), container, podAddress, USER_AGENT), timeout));
    }
    if (probe.hasTcpSocket()) {
      return withPort(() -> connect(probe.tcpSocket(), timeout));
    }
    return withPort(() -> checkGrpc(probe.grpc(), timeout));
  }

  private ProbeResult exec(ExecAction action, Duration timeout) throws InterruptedException {
    try {
      return run(Environment.expandAsWritten(action.command(), container), timeout);
    } catch (ConfigFailure tooLarge) {
      return new ProbeResult(Verdict.UNKNOWN, tooLarge.text());
    }
  }

  private ProbeResult run(List<String> command, Duration timeout) throws InterruptedException {
    var begun = clock.instant();
    try {
      var result = commands.run(containerId, command, timeout);
      return result.exitCode() == 0 ? ProbeResult.SUCCESS : ProbeResult.failed(result.output());
    } catch (IOException failure) {
      boolean timedOut = !clock.instant().isBefore(begun.plus(timeout));
      return timedOut
          ? ProbeResult.failed("command timed out: \"%s\" timed out after %s"
              .formatted(String.join(" ", command), GoDuration.format(timeout)))
          : new ProbeResult(Verdict.UNKNOWN, String.valueOf(failure.getMessage()));
    }
  }

  private ProbeResult get(HttpGet request, Duration timeout) {
    try {
      var reply = request.send(Deadline.in(timeout, clock));
      int status = reply.status();
      if (status < SUCCESS_FROM || status >= FAILURE_FROM) {
        return ProbeResult.failed("HTTP probe failed with statuscode: " + status);
      }
      return status < REDIRECT_FROM ? ProbeResult.SUCCESS
          : new ProbeResult(Verdict.WARNING, "Probe terminated redirects, Response body: " + reply.body());
    } catch (IOException failure) {
      return ProbeResult.failed(String.valueOf(failure.getMessage()));
    }
  }

  private ProbeResult connect(TCPSocketAction action, Duration timeout) throws BadPort {
    var host = action.host();
    int port = Port.of(action.port(), container);
    try (var _ = Dial.to(host.isEmpty() ? podAddress : host, port, Deadline.in(timeout, clock))) {
      return ProbeResult.SUCCESS;
    } catch (IOException failure) {
      return ProbeResult.failed(String.valueOf(failure.getMessage()));
    }
  }

  private ProbeResult checkGrpc(GRPCAction action, Duration timeout) throws BadPort {
    int port = Port.of(IntOrString.of(action.port()), container);
    return new GrpcHealthCheck(podAddress, port, action.service().orElse(""), USER_AGENT).checkServing(timeout)
        .map(ProbeResult::failed).orElse(ProbeResult.SUCCESS);
  }

  private static ProbeHandler withPort(PortHandler handler) {
    return () -> {
      try {
        return handler.execute();
      } catch (BadPort unknown) {
        return new ProbeResult(Verdict.UNKNOWN, String.valueOf(unknown.getMessage()));
      }
    };
  }

  /** A handler that needs a port of the container. */
  @FunctionalInterface
  private interface PortHandler {
    ProbeResult execute() throws BadPort;
  }
}
