package dev.keelson.agent.node;

import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Remembers when each condition of a node last changed. Only the node's {@link NodeKeeper} uses it. */
final class ConditionTimes {
  private final Map<String, State> states = new HashMap<>();

  private record State(String status, Instant since) {}

  /** Adopts the transition times that are stored in the Node. */
  void restore(List<NodeCondition> conditions) {
    for (var condition : conditions) {
      try {
        var since = Times.parse(condition.lastTransitionTimeText());
        states.put(condition.type(), new State(condition.status(), since));
      } catch (InvalidValue _) {
        // A condition without a valid time counts from now on.
      }
    }
  }

  /** Records the current conditions, and returns those whose status has changed. */
  List<Condition> update(List<Condition> conditions, Instant now) {
    return conditions.stream().filter(condition -> {
      var before = states.get(condition.type());
      boolean changed = before == null || !before.status().equals(condition.status());
      if (changed) {
        states.put(condition.type(), new State(condition.status(), now));
      }
      return changed;
    }).toList();
  }

  /** Converts conditions to their API form, with timestamps. Call {@link #update} first. */
  List<NodeCondition> toApi(List<Condition> conditions, Instant now) {
    var result = new ArrayList<NodeCondition>();
    for (var condition : conditions) {
      var state = states.get(condition.type());
      var since = state == null ? now : state.since();
      result.add(NodeCondition.empty().setType(condition.type()).setStatus(condition.status())
          .setLastHeartbeatTime(now).setLastTransitionTime(since)
          .setReason(condition.reason()).setMessage(condition.message()));
    }
    return result;
  }
}
