package dev.keelson.agent.node;

import com.fasterxml.jackson.databind.JsonNode;

/** A condition of a node, without its timestamps. */
record Condition(String type, String status, String reason, String message) {
  static final String READY = "Ready";
  static final String SELF_TEST_FAILED = "SelfTestFailed";

  /** Whether the conditions of a node's status have this one. */
  boolean isIn(JsonNode conditions) {
    return conditions.valueStream().anyMatch(each -> each.path("type").asText().equals(type)
        && each.path("status").asText().equals(status) && each.path("reason").asText().equals(reason));
  }

  /** The reason of the event for it: {@code NodeHasSufficientMemory}, {@code NodeNotReady}. */
  String eventReason() {
    return "Node" + reason.substring("Kubelet".length());
  }
}
