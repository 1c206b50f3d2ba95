package dev.keelson.orchestrator.scheduler.queue;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import java.time.Instant;
import java.util.Set;

/**
 * A pod in the queue.
 *
 * @param ordinal breaks ties between pods added at the same time
 * @param added when the pod was first added; at equal priority, the earlier pod goes first
 * @param attempts the number of scheduling attempts
 * @param tried the time of the last attempt
 * @param notBefore the end of the backoff
 * @param refusedBy the filters that rejected the pod in the last attempt
 */
public record QueuedPod(PodInfo pod, long ordinal, Instant added, int attempts, Instant tried, Instant notBefore,
    Set<Filter> refusedBy) {
  QueuedPod with(PodInfo newer) {
    return new QueuedPod(newer, ordinal, added, attempts, tried, notBefore, refusedBy);
  }

  QueuedPod triedAt(Instant now) {
    return new QueuedPod(pod, ordinal, added, attempts + 1, now, now, refusedBy);
  }

  QueuedPod refused(Set<Filter> by, Instant until) {
    return new QueuedPod(pod, ordinal, added, attempts, tried, until, Set.copyOf(by));
  }

  /** Whether the change may make the pod schedulable; if no filter rejected it, any change may. */
  boolean mayBeHelpedBy(Change change) {
    return refusedBy.isEmpty() || refusedBy.stream().anyMatch(filter -> filter.mayHelp(pod, change));
  }
}
