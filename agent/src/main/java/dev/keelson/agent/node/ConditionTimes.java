package dev.keelson.agent.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Remembers when each condition of a node last changed. Used by one thread at a time. */
final class ConditionTimes {
  private final Map<String, State> states = new HashMap<>();

  private record State(String status, Instant since) {}

  /** Takes over what the API has. */
  void recall(JsonNode conditions) {
    for (var condition : conditions) {
      try {
        var since = Times.parse(condition.path("lastTransitionTime").asText());
        states.put(condition.path("type").asText(), new State(condition.path("status").asText(), since));
      } catch (InvalidValue _) {
        // Without a time it counts from now on.
      }
    }
  }

  /** Notes what is true now, and gives what has changed. */
  List<Condition> note(List<Condition> conditions, Instant now) {
    return conditions.stream().filter(condition -> {
      var before = states.get(condition.type());
      boolean changed = before == null || !before.status().equals(condition.status());
      if (changed) {
        states.put(condition.type(), new State(condition.status(), now));
      }
      return changed;
    }).toList();
  }

  /** As the API has them; all must have been noted. */
  ArrayNode written(List<Condition> conditions, Instant now) {
    var written = JsonNodeFactory.instance.arrayNode();
    for (var condition : conditions) {
      var state = states.get(condition.type());
      var since = state == null ? now : state.since();
      written.addObject().put("type", condition.type()).put("status", condition.status())
          .put("lastHeartbeatTime", Times.seconds(now)).put("lastTransitionTime", Times.seconds(since))
          .put("reason", condition.reason()).put("message", condition.message());
    }
    return written;
  }
}
