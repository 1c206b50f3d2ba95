package dev.keelson.orchestrator.scheduler.preempt;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;
import static java.util.Comparator.comparingLong;

import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * A node on which a pod would fit if some other pods were evicted.
 *
 * @param victims the pods to evict; at least one
 * @param violations how many of these evictions would violate a disruption budget
 */
record Candidate(NodeInfo node, List<PodInfo> victims, int violations) {
  /** By priority, then age. */
  static final Comparator<PodInfo> MOST_IMPORTANT_FIRST =
      comparingInt(PodInfo::priority).reversed().thenComparing(pod -> pod.placement().since());

  /** The least harm first (kube-scheduler's pickOneNodeForPreemption). */
  static final Comparator<Candidate> LEAST_HARM_FIRST = comparingInt(Candidate::violations)
      .thenComparingInt(Candidate::highestPriority)
      .thenComparing(comparingLong(Candidate::prioritySum))
      .thenComparingInt(candidate -> candidate.victims().size())
      .thenComparing(comparing(Candidate::oldestOfHighest).reversed());

  private int highestPriority() {
    return victims.stream().mapToInt(PodInfo::priority).max().orElse(Integer.MIN_VALUE);
  }

  /** Sums the priorities, each shifted above zero so that more victims never make the sum smaller. */
  private long prioritySum() {
    return victims.stream().mapToLong(victim -> victim.priority() + (1L << 31)).sum();
  }

  private Instant oldestOfHighest() {
    return victims.stream().filter(victim -> victim.priority() == highestPriority())
        .map(victim -> victim.placement().since()).min(Comparator.naturalOrder()).orElse(Instant.MAX);
  }
}
