package dev.keelson.agent.pod.spec;

import com.fasterxml.jackson.databind.JsonNode;

/** What follows the exit of a container. */
public enum RestartAction {
  NONE, RESTART, RESTART_ALL_CONTAINERS;

  /** Of an item of {@code restartPolicyRules}. */
  static RestartAction of(JsonNode rule) {
    return rule.path("action").asText().equals("RestartAllContainers") ? RESTART_ALL_CONTAINERS : RESTART;
  }
}
