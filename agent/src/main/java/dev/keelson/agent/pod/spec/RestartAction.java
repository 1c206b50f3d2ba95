package dev.keelson.agent.pod.spec;

import dev.keelson.orchestrator.types.core.v1.ContainerRestartRule;

/** What follows the exit of a container. */
public enum RestartAction {
  NONE, RESTART, RESTART_ALL_CONTAINERS;

  static RestartAction of(ContainerRestartRule rule) {
    return rule.action().equals("RestartAllContainers") ? RESTART_ALL_CONTAINERS : RESTART;
  }
}
