package dev.keelson.orchestrator.scheduler.queue;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;
import static java.util.Comparator.comparingLong;

import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The pods without a node, in three groups: active (by priority and age), backing off after a failed attempt, and
 * parked (unschedulable until something relevant changes).
 *
 * <p>A pod that {@link #poll} has returned is in none of them until it is added again or removed. Only the worker
 * "scheduler" uses the queue.
 */
public final class SchedulingQueue {
  /** A parked pod is retried after this time, in case a queueing hint was wrong (kube-scheduler's default). */
  static final Duration PARKED_TIMEOUT = Duration.ofMinutes(5);

  private static final Comparator<QueuedPod> ORDER = comparingInt((QueuedPod queued) -> queued.pod().priority())
      .reversed().thenComparing(QueuedPod::added).thenComparingLong(QueuedPod::ordinal);

  private final Backoff backoff;
  private final NavigableSet<QueuedPod> active = new TreeSet<>(ORDER);
  private final NavigableSet<QueuedPod> backingOff =
      new TreeSet<>(comparing(QueuedPod::notBefore).thenComparing(comparingLong(QueuedPod::ordinal)));

  /** The unschedulable pods by UID, in the order in which they were parked. */
  private final Map<String, QueuedPod> parked = new LinkedHashMap<>();

  private final Map<String, QueuedPod> inFlight = new HashMap<>();

  /** All active, backing-off and parked pods, by UID. */
  private final Map<String, QueuedPod> waiting = new HashMap<>();
  private long ordinals;

  public SchedulingQueue(Backoff backoff) {
    this.backoff = backoff;
  }

  /** Adds or updates a pod. A pod that is being scheduled is not queued a second time. */
  public void put(PodInfo pod, Instant now) {
    var polled = inFlight.get(pod.uid());
    if (polled != null) {
      inFlight.put(pod.uid(), polled.with(pod));
      return;
    }
    var old = waiting.get(pod.uid());
    if (old == null) {
      activate(new QueuedPod(pod, ordinals++, now, 0, now, now, Set.of()));
      return;
    }
    var changeMayHelp = parked.containsKey(pod.uid()) && old.mayBeHelpedBy(new Change.PodItselfChanged())
        && affectsScheduling(old.pod(), pod);
    var wasActive = active.contains(old);
    var wasParked = parked.containsKey(pod.uid());
    unlink(old);
    var updated = old.with(pod);
    if (wasActive) {
      activate(updated);
    } else if (wasParked && !changeMayHelp) {
      park(updated);
    } else {
      delay(updated, now);
    }
  }

  /** False for the scheduler's own writes to a pod. */
  private static boolean affectsScheduling(PodInfo before, PodInfo after) {
    return !before.id().equals(after.id()) || !before.demand().equals(after.demand())
        || !before.constraints().equals(after.constraints()) || before.priority() != after.priority();
  }

  public void remove(String uid) {
    inFlight.remove(uid);
    var old = waiting.get(uid);
    if (old != null) {
      unlink(old);
    }
  }

  public Optional<QueuedPod> poll(Instant now) {
    flushDue(now);
    var next = active.pollFirst();
    if (next == null) {
      return Optional.empty();
    }
    waiting.remove(next.pod().uid());
    var tried = next.triedAt(now);
    inFlight.put(tried.pod().uid(), tried);
    return Optional.of(tried);
  }

  /** Parks a pod that these filters rejected, until a change may help it. */
  public void parkUnschedulable(String uid, Set<Filter> by, Instant now) {
    var polled = inFlight.remove(uid);
    if (polled != null) {
      park(polled.refused(by, now.plus(backoff.after(polled.attempts()))));
    }
  }

  /** Requeues a pod with backoff after a transient error. */
  public void retry(String uid, Instant now) {
    var polled = inFlight.remove(uid);
    if (polled != null) {
      delay(polled.refused(Set.of(), now.plus(backoff.after(polled.attempts()))), now);
    }
  }

  /** Requeues the parked pods that a change may help. */
  public void changed(Change change, Instant now) {
    if (parked.isEmpty()) {
      return;
    }
    var helped = parked.values().stream().filter(queued -> queued.mayBeHelpedBy(change)).toList();
    for (var queued : helped) {
      unlink(queued);
      delay(queued, now);
    }
  }

  public boolean contains(String uid) {
    return waiting.containsKey(uid) || inFlight.containsKey(uid);
  }

  /** Returns the pod if it has been polled and not yet requeued or removed. */
  public Optional<QueuedPod> inFlight(String uid) {
    return Optional.ofNullable(inFlight.get(uid));
  }

  /** Returns when {@link #poll} may next have a pod; empty if only a change can make one ready. */
  public Optional<Instant> nextWake() {
    var ends = Stream.concat(backingOff.stream().limit(1).map(QueuedPod::notBefore),
        parked.values().stream().limit(1).map(queued -> queued.tried().plus(PARKED_TIMEOUT)));
    return active.isEmpty() ? ends.min(Comparator.naturalOrder()) : Optional.of(Instant.MIN);
  }

  /** Returns the numbers of active, backing-off and parked pods, for metrics. */
  public List<Integer> sizes() {
    return List.of(active.size(), backingOff.size(), parked.size());
  }

  private void flushDue(Instant now) {
    while (!backingOff.isEmpty() && !backingOff.first().notBefore().isAfter(now)) {
      activate(backingOff.pollFirst());
    }
    var old = parked.values().stream().takeWhile(queued -> !queued.tried().plus(PARKED_TIMEOUT).isAfter(now)).toList();
    for (var queued : old) {
      unlink(queued);
      delay(queued, now);
    }
  }

  private void activate(QueuedPod queued) {
    waiting.put(queued.pod().uid(), queued);
    active.add(queued);
  }

  private void park(QueuedPod queued) {
    waiting.put(queued.pod().uid(), queued);
    parked.put(queued.pod().uid(), queued);
  }

  private void delay(QueuedPod queued, Instant now) {
    if (!queued.notBefore().isAfter(now)) {
      activate(queued);
      return;
    }
    waiting.put(queued.pod().uid(), queued);
    backingOff.add(queued);
  }

  private void unlink(QueuedPod queued) {
    waiting.remove(queued.pod().uid());
    active.remove(queued);
    backingOff.remove(queued);
    parked.remove(queued.pod().uid());
  }
}
