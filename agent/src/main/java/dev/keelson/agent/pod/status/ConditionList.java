package dev.keelson.agent.pod.status;

import dev.keelson.agent.pod.resize.PodResize;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;
import java.util.List;

/**
 * Appends conditions to those of a pod's status.
 *
 * @param before the status that was reported before: a condition keeps its time while its status is the same
 */
record ConditionList(List<PodCondition> conditions, PodStatus before, Instant now) {
  /** @param generation the pod's generation; 0 if the API server does not set one */
  void add(String type, boolean satisfied, String reason, String message, long generation) {
    var status = satisfied ? "True" : "False";
    var old = before.condition(type).orElse(PodCondition.ABSENT);
    var since = old.status().equals(status) ? old.lastTransitionTimeText() : "";
    var condition = PodCondition.empty().setType(type).setStatus(status);
    condition.setNull(PodCondition.LAST_PROBE_TIME_FIELD);
    condition.setLastTransitionTimeText(since.isEmpty() ? Times.seconds(now) : since);
    if (generation > 0) {
      condition.setObservedGeneration(generation);
    }
    if (reason.isEmpty()) {
      clear(condition, PodCondition.REASON_FIELD, old);
    } else {
      condition.setReason(reason);
    }
    if (message.isEmpty()) {
      clear(condition, PodCondition.MESSAGE_FIELD, old);
    } else {
      condition.setMessage(message);
    }
    conditions.add(condition);
  }

  /**
   * Sets a previously reported field to null, because a patch keeps the fields that it omits. Always does so for
   * PodResizeInProgress: the report that removed the old condition may have been replaced before it was sent.
   */
  private static void clear(PodCondition condition, String field, PodCondition old) {
    // A null in the last report counts too, because that report may never have been sent.
    if (old.json().has(field) || condition.type().equals(PodResize.IN_PROGRESS)) {
      condition.setNull(field);
    }
  }
}
