package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.types.core.v1.Probe;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import java.time.Duration;
import java.util.Optional;

/**
 * Determines how a pod's simulated containers behave: by their commands, unless the pod's annotations override that.
 *
 * <p>The annotations have the prefix {@code hollow.keelson.dev/}. {@code run-time} and {@code exit-code} set when and
 * how containers exit. {@code ready-after} is the time until probes succeed, or {@code never}. {@code ready} is the
 * result of readiness probes from now on. {@code stop-time} is how long a container takes to stop.
 */
record SimulatedRun(Latency latency) {
  PredictedExit predictExit(HollowPod pod, ContainerSpec container) {
    var predicted = PredictedExit.of(container.definition(), latency.run(), isExpectedToExit(pod, container));
    var time = GoDuration.tryParseLenient(pod.hollowAnnotation("run-time"));
    var code = pod.hollowAnnotation("exit-code");
    return new PredictedExit(time.isPresent() ? time : predicted.time(),
        code.matches("\\d{1,3}") ? Integer.parseInt(code) : predicted.exitCode());
  }

  /** Whether others wait for the container to exit, as for init containers, Jobs, and Helm's hooks and tests. */
  private static boolean isExpectedToExit(HollowPod pod, ContainerSpec container) {
    return switch (container.role()) {
      case INIT -> true;
      case MAIN -> isHook(pod) || pod.pod().metadata().ownerReferences().stream()
          .anyMatch(owner -> owner.kind().equals("Job"));
      case SIDECAR, EPHEMERAL -> false;
    };
  }

  private static boolean isHook(HollowPod pod) {
    return pod.pod().metadata().annotations().containsKey("helm.sh/hook")
        && pod.pod().spec().restartPolicy().orElse(RestartPolicy.ALWAYS) != RestartPolicy.ALWAYS;
  }

  /** Returns the time until a probe succeeds; empty for never. Only a command such as {@code exit 1} fails. */
  Optional<Duration> timeUntilSuccess(HollowPod pod, Probe probe) {
    var desired = pod.hollowAnnotation("ready-after");
    if (!desired.isEmpty()) {
      return GoDuration.tryParseLenient(desired);
    }
    boolean fails = !probe.exec().command().isEmpty()
        && PredictedExit.ofCommand(probe.exec().command(), Duration.ZERO, false).exitCode() != 0;
    return fails ? Optional.empty() : Optional.of(Duration.ZERO);
  }

  Duration stopTime(HollowPod pod) {
    return GoDuration.tryParseLenient(pod.hollowAnnotation("stop-time")).orElse(latency.stop());
  }
}
