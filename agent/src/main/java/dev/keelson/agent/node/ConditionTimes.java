package dev.keelson.agent.node;

import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Remembers when each condition of a node last changed. Used by one thread at a time. */
final class ConditionTimes {
  private final Map<String, State> states = new HashMap<>();

  private record State(String status, Instant since) {}

  /** Takes over what the API has. */
  void recall(List<NodeCondition> conditions) {
    for (var condition : conditions) {
      try {
        var since = Times.parse(condition.lastTransitionTimeText());
        states.put(condition.type(), new State(condition.status(), since));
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
  List<NodeCondition> written(List<Condition> conditions, Instant now) {
    var written = new ArrayList<NodeCondition>();
    for (var condition : conditions) {
      var state = states.get(condition.type());
      var since = state == null ? now : state.since();
      written.add(NodeCondition.empty().setType(condition.type()).setStatus(condition.status())
          .setLastHeartbeatTime(now).setLastTransitionTime(since)
          .setReason(condition.reason()).setMessage(condition.message()));
    }
    return written;
  }
}
