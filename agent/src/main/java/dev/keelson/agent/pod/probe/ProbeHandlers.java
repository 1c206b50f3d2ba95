package dev.keelson.agent.pod.probe;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.Environment;
import dev.keelson.agent.pod.probe.ProbeResult.Verdict;
import dev.keelson.agent.pod.probe.wire.Deadline;
import dev.keelson.agent.pod.probe.wire.Dial;
import dev.keelson.agent.pod.probe.wire.HealthCheck;
import dev.keelson.agent.pod.probe.wire.HttpGet;
import dev.keelson.agent.pod.probe.wire.Port;
import dev.keelson.agent.pod.probe.wire.Port.BadPort;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.release.Release;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Reads the probes of a container's specification.
 *
 * @param container as the pod has it, for its variables and the names of its ports
 */
record ProbeHandlers(Commands commands, InstantSource clock, JsonNode container, String containerId,
    String podAddress) {
  /** The User-Agent of kubelet; some servers accept its requests without authentication. */
  private static final String AGENT = "kube-probe/" + Release.LATEST;

  private static final int WELL_FROM = 200;
  private static final int REDIRECT_FROM = 300;
  private static final int ILL_FROM = 400;

  /** Of a probe that has exactly one way to ask, as the API makes sure. */
  ProbeHandler of(JsonNode probe, Duration timeout) {
    if (probe.has("exec")) {
      return () -> exec(probe.path("exec"), timeout);
    }
    if (probe.has("httpGet")) {
      return withPort(() -> get(HttpGet.of(probe.path("httpGet"), container, podAddress, AGENT), timeout));
    }
    if (probe.has("tcpSocket")) {
      return withPort(() -> connect(probe.path("tcpSocket"), timeout));
    }
    return withPort(() -> check(probe.path("grpc"), timeout));
  }

  private ProbeResult exec(JsonNode action, Duration timeout) throws InterruptedException {
    try {
      return run(Environment.expandAsWritten(action.path("command"), container), timeout);
    } catch (ConfigFailure tooLarge) {
      return new ProbeResult(Verdict.UNKNOWN, tooLarge.text());
    }
  }

  private ProbeResult run(List<String> command, Duration timeout) throws InterruptedException {
    var begun = clock.instant();
    try {
      var result = commands.run(containerId, command, timeout);
      return result.exitCode() == 0 ? ProbeResult.WELL : ProbeResult.failed(result.output());
    } catch (IOException failure) {
      boolean late = !clock.instant().isBefore(begun.plus(timeout));
      return late
          ? ProbeResult.failed("command timed out: \"%s\" timed out after %s"
              .formatted(String.join(" ", command), GoDuration.format(timeout)))
          : new ProbeResult(Verdict.UNKNOWN, String.valueOf(failure.getMessage()));
    }
  }

  private ProbeResult get(HttpGet request, Duration timeout) {
    try {
      var reply = request.send(Deadline.in(timeout, clock));
      int status = reply.status();
      if (status < WELL_FROM || status >= ILL_FROM) {
        return ProbeResult.failed("HTTP probe failed with statuscode: " + status);
      }
      return status < REDIRECT_FROM ? ProbeResult.WELL
          : new ProbeResult(Verdict.DOUBTFUL, "Probe terminated redirects, Response body: " + reply.body());
    } catch (IOException failure) {
      return ProbeResult.failed(String.valueOf(failure.getMessage()));
    }
  }

  private ProbeResult connect(JsonNode action, Duration timeout) throws BadPort {
    var host = action.path("host").asText("");
    int port = Port.of(action.path("port"), container);
    try (var _ = Dial.to(host.isEmpty() ? podAddress : host, port, Deadline.in(timeout, clock))) {
      return ProbeResult.WELL;
    } catch (IOException failure) {
      return ProbeResult.failed(String.valueOf(failure.getMessage()));
    }
  }

  private ProbeResult check(JsonNode action, Duration timeout) throws BadPort {
    int port = Port.of(action.path("port"), container);
    return new HealthCheck(podAddress, port, action.path("service").asText(""), AGENT).problem(timeout)
        .map(ProbeResult::failed).orElse(ProbeResult.WELL);
  }

  private static ProbeHandler withPort(PortQuestion handler) {
    return () -> {
      try {
        return handler.ask();
      } catch (BadPort unknown) {
        return new ProbeResult(Verdict.UNKNOWN, String.valueOf(unknown.getMessage()));
      }
    };
  }

  /** One that needs a port of the container. */
  @FunctionalInterface
  private interface PortQuestion {
    ProbeResult ask() throws BadPort;
  }
}
