package dev.keelson.orchestrator.controller.pods;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;
import static java.util.Comparator.comparingLong;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The order in which superfluous pods are deleted, the least useful first (kubernetes' ActivePodsWithRanks).
 *
 * <p>Ages are compared by their power of two, and pods of about the same age are ordered by uid, so that scaling down
 * does not always affect the same failure domain (KEP-2185). The uid is the last criterion here, unlike in Kubernetes,
 * where the order is not transitive.
 */
public final class DeletionOrder {
  private static final String COST = "controller.kubernetes.io/pod-deletion-cost";
  private static final List<PodPhase> PHASES = List.of(PodPhase.PENDING, PodPhase.UNKNOWN, PodPhase.RUNNING);

  private final Map<String, Integer> neighbours = new HashMap<>();
  private final Instant now;

  /** @param related the workload's pods of all revisions; pods on nodes with many of them are deleted first */
  public DeletionOrder(Collection<Pod> related, Instant now) {
    this.now = now;
    related.stream().filter(Pods::isActive).forEach(pod -> neighbours.merge(pod.spec().nodeName(), 1, Integer::sum));
  }

  /** Returns the {@code count} pods to delete first, or all if there are fewer. */
  public List<Pod> first(Collection<Pod> pods, int count) {
    if (count >= pods.size()) {
      return List.copyOf(pods);
    }
    var sorted = new ArrayList<>(pods);
    sorted.sort(order());
    return List.copyOf(sorted.subList(0, count));
  }

  private Comparator<Pod> order() {
    return comparing((Pod pod) -> !pod.spec().nodeName().isEmpty())
        .thenComparingInt(pod -> Math.max(0, PHASES.indexOf(pod.status().phase())))
        .thenComparing(Pods::isReady)
        .thenComparingInt(DeletionOrder::cost)
        .thenComparing(comparingInt(this::neighbours).reversed())
        .thenComparing(this::byReadiness)
        .thenComparing(comparingLong(Pods::restarts).reversed())
        .thenComparing(comparingLong(Pods::sidecarRestarts).reversed())
        .thenComparing(pod -> pod.metadata().creationTimestamp(), this::byAge)
        .thenComparing(Pod::uid);
  }

  private int neighbours(Pod pod) {
    return neighbours.getOrDefault(pod.spec().nodeName(), 0);
  }

  private int byReadiness(Pod left, Pod right) {
    return Pods.isReady(left) && Pods.isReady(right) ? byAge(Pods.readySince(left), Pods.readySince(right)) : 0;
  }

  /** Pods of unknown age are first, then the youngest. */
  private int byAge(Optional<Instant> left, Optional<Instant> right) {
    if (left.isEmpty() || right.isEmpty()) {
      return Boolean.compare(left.isPresent(), right.isPresent());
    }
    return Integer.compare(magnitude(left.get()), magnitude(right.get()));
  }

  private int magnitude(Instant then) {
    long nanos = Duration.between(then, now).toNanos();
    return nanos > 0 ? Long.SIZE - 1 - Long.numberOfLeadingZeros(nanos) : -1;
  }

  /** An invalid number is not an error here: it counts as 0. */
  private static int cost(Pod pod) {
    var text = pod.annotation(COST);
    try {
      return text.isEmpty() ? 0 : Integer.parseInt(text);
    } catch (NumberFormatException malformed) {
      return 0;
    }
  }
}
