package dev.keelson.agent.pod.spec;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.EphemeralContainer;
import dev.keelson.orchestrator.types.core.v1.PullPolicy;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import java.util.Optional;

/**
 * The specification of one container.
 *
 * @param definition the complete spec, for the runtime; never modified
 */
public record ContainerSpec(
    String name, String image, PullPolicy pullPolicy, ContainerRole role, Container definition) {
  static ContainerSpec init(Container spec) {
    return of(spec, Containers.isSidecar(spec) ? ContainerRole.SIDECAR : ContainerRole.INIT);
  }

  static ContainerSpec main(Container spec) {
    return of(spec, ContainerRole.MAIN);
  }

  public static ContainerSpec ephemeral(EphemeralContainer spec) {
    return of(Container.of(spec.json()), ContainerRole.EPHEMERAL);
  }

  private static ContainerSpec of(Container spec, ContainerRole role) {
    return new ContainerSpec(spec.name(), spec.image(),
        spec.imagePullPolicy().orElse(PullPolicy.IF_NOT_PRESENT), role, spec);
  }

  /** Returns the container whose PID namespace an ephemeral container joins; empty for none. */
  public String target() {
    return EphemeralContainer.of(definition.json()).targetContainerName();
  }

  /** Returns the container's own policy, or else the pod's. */
  public RestartPolicy restartPolicy(RestartPolicy podPolicy) {
    return RestartPolicy.of(definition.restartPolicy().orElse("")).orElse(podPolicy);
  }

  /** Returns the action of the first of the container's {@code restartPolicyRules} that matches. */
  public Optional<RestartAction> rule(int exitCode) {
    for (var rule : definition.restartPolicyRules()) {
      var codes = rule.exitCodes();
      boolean listed = codes.values().contains(exitCode);
      if (codes.operator().equals(listed ? "In" : "NotIn")) {
        return Optional.of(RestartAction.of(rule));
      }
    }
    return Optional.empty();
  }

  /** A matching rule overrides the policy, but never restarts just an init container that has succeeded. */
  public RestartAction onExit(int exitCode, RestartPolicy podPolicy) {
    boolean completed = role == ContainerRole.INIT && exitCode == 0;
    return rule(exitCode).filter(action -> !completed || action == RestartAction.RESTART_ALL_CONTAINERS).orElseGet(
        () -> role.shouldRestart(exitCode, restartPolicy(podPolicy)) ? RestartAction.RESTART : RestartAction.NONE);
  }

  public boolean shouldRestart(int exitCode, RestartPolicy podPolicy) {
    return onExit(exitCode, podPolicy) != RestartAction.NONE;
  }

  /** Returns the {@code fieldPath} with which events refer to this container. */
  public String fieldPath() {
    return switch (role) {
      case INIT, SIDECAR -> "spec.initContainers{";
      case MAIN -> "spec.containers{";
      case EPHEMERAL -> "spec.ephemeralContainers{";
    } + name + "}";
  }
}
