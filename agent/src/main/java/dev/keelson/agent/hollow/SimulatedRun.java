package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.types.core.v1.Probe;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import java.time.Duration;
import java.util.Optional;

/**
 * How a pod's simulated containers behave: as their commands say, unless annotations of the pod say otherwise.
 *
 * <p>{@code hollow.keelson.dev/run-time}, {@code exit-code}: how its containers end. {@code ready-after}: a duration
 * until probes succeed, or {@code never}. {@code ready}: the result of readiness probes from now on. {@code stop-time}:
 * how long a container takes to stop.
 */
record SimulatedRun(Latency latency) {
  Script script(HollowPod pod, ContainerSpec container) {
    var script = Script.of(container.definition(), latency.run(), isThereToEnd(pod, container));
    var time = GoDuration.findLenient(pod.desired("run-time"));
    var code = pod.desired("exit-code");
    return new Script(time.isPresent() ? time : script.time(),
        code.matches("\\d{1,3}") ? Integer.parseInt(code) : script.exitCode());
  }

  /** Init containers, and those of jobs and of Helm's hooks and tests: others wait for them. */
  private static boolean isThereToEnd(HollowPod pod, ContainerSpec container) {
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

  /** The time until a probe succeeds; empty for never. A command fails only if it says so, like {@code exit 1}. */
  Optional<Duration> untilPassed(HollowPod pod, Probe probe) {
    var desired = pod.desired("ready-after");
    if (!desired.isEmpty()) {
      return GoDuration.findLenient(desired);
    }
    boolean fails = !probe.exec().command().isEmpty()
        && Script.ofCommand(probe.exec().command(), Duration.ZERO, false).exitCode() != 0;
    return fails ? Optional.empty() : Optional.of(Duration.ZERO);
  }

  Duration stopTime(HollowPod pod) {
    return GoDuration.findLenient(pod.desired("stop-time")).orElse(latency.stop());
  }
}
