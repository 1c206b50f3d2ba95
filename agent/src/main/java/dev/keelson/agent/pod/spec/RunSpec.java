package dev.keelson.agent.pod.spec;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the state machine needs of a pod's specification and metadata.
 *
 * @param containers init containers first and ephemeral ones last, each in the pod's order
 * @param grace the termination grace period
 */
public record RunSpec(
    String namespace, String name, String uid, List<ContainerSpec> containers, RestartPolicy restartPolicy,
    Optional<Duration> activeDeadline, boolean hostNetwork, boolean deleting, Duration grace) {
  static final Duration DEFAULT_GRACE = Duration.ofSeconds(30);

  public RunSpec {
    containers = List.copyOf(containers);
  }

  public static RunSpec of(Pod pod) {
    var spec = pod.spec();
    var containers = new ArrayList<ContainerSpec>();
    spec.initContainers().forEach(each -> containers.add(ContainerSpec.init(each)));
    spec.containers().forEach(each -> containers.add(ContainerSpec.main(each)));
    spec.ephemeralContainers().forEach(each -> containers.add(ContainerSpec.ephemeral(each)));
    return new RunSpec(pod.namespace(), pod.name(), pod.uid(), containers,
        spec.restartPolicy().orElse(RestartPolicy.ALWAYS), seconds(spec.activeDeadlineSeconds()), spec.hostNetwork(),
        pod.isDeleting(), grace(pod));
  }

  /** Whether the policy of every main container is Never. Their rules may still restart them. */
  public boolean runsOnce() {
    return containers.stream().filter(each -> each.role() == ContainerRole.MAIN)
        .allMatch(each -> each.restartPolicy(restartPolicy) == RestartPolicy.NEVER);
  }

  /** Whether a container has a rule with the action RestartAllContainers. */
  public boolean mayRestartAll() {
    return containers.stream().flatMap(container -> container.definition().restartPolicyRules().stream())
        .anyMatch(rule -> RestartAction.of(rule) == RestartAction.RESTART_ALL_CONTAINERS);
  }

  private static Duration grace(Pod pod) {
    return seconds(pod.metadata().deletionGracePeriodSeconds())
        .or(() -> seconds(pod.spec().terminationGracePeriodSeconds()))
        .orElse(DEFAULT_GRACE);
  }

  /** Clamps the value, because the API accepts numbers that overflow Duration and Instant. */
  private static Optional<Duration> seconds(OptionalLong number) {
    return number.isPresent()
        ? Optional.of(Duration.ofSeconds(Math.clamp(number.getAsLong(), 0, Integer.MAX_VALUE))) : Optional.empty();
  }
}
