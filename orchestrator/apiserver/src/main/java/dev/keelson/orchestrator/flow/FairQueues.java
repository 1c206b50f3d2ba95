package dev.keelson.orchestrator.flow;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The queues of one level. Each flow may use a few of them (shuffle sharding), so a flow that fills its queues rarely
 * fills all those of another. The queue whose requests have used the least seat time goes next (start-time fair
 * queuing). A queue exists only while it has requests. Guarded by the dispatcher's lock.
 */
final class FairQueues {
  /** Charged for each seat when a request starts, and corrected when it ends. */
  private static final long ESTIMATE_NANOS = Duration.ofMillis(3).toNanos();

  private final Map<Integer, Queue> queues = new TreeMap<>();
  private final Map<SeatClaim, Queue> queueOfClaim = new HashMap<>();
  private long virtualTime;
  private int size;

  /** One queue, and the requests that came from it and still execute. */
  static final class Queue {
    final int index;
    final ArrayDeque<SeatClaim> waiting = new ArrayDeque<>();
    int executing;
    int seats;
    private long virtualStart;

    private Queue(int index) {
      this.index = index;
    }
  }

  int size() {
    return size;
  }

  Collection<Queue> active() {
    return queues.values();
  }

  List<SeatClaim> waiting() {
    return queues.values().stream().flatMap(queue -> queue.waiting.stream()).toList();
  }

  /** Adds to the shortest of the flow's queues; false if that is full. */
  boolean offer(SeatClaim claim, LevelSpec spec) {
    var flow = claim.work.flow();
    var dealer = new SplittableRandom(((long) flow.schema().hashCode() << 32) + flow.distinguisher().hashCode());
    var hand = new HashSet<Integer>();
    int shortest = 0;
    int length = Integer.MAX_VALUE;
    while (length > 0 && hand.size() < Math.clamp(spec.handSize(), 1, spec.queues())) {
      int index = dealer.nextInt(spec.queues());
      var queue = queues.get(index);
      int queued = queue == null ? 0 : queue.waiting.size();
      if (hand.add(index) && queued < length) {
        shortest = index;
        length = queued;
      }
    }
    if (length >= spec.queueLengthLimit()) {
      return false;
    }
    var queue = queues.computeIfAbsent(shortest, Queue::new);
    if (queue.waiting.isEmpty()) {
      queue.virtualStart = Math.max(queue.virtualStart, virtualTime);
    }
    queue.waiting.add(claim);
    queueOfClaim.put(claim, queue);
    size++;
    return true;
  }

  /** Returns the request to start next, or null if none waits. */
  @Nullable SeatClaim next() {
    Queue best = null;
    for (var queue : queues.values()) {
      if (!queue.waiting.isEmpty() && (best == null || isBefore(queue, best))) {
        best = queue;
      }
    }
    return best == null ? null : best.waiting.getFirst();
  }

  private static boolean isBefore(Queue one, Queue other) {
    return one.virtualStart == other.virtualStart
        ? one.waiting.getFirst().arrived < other.waiting.getFirst().arrived
        : one.virtualStart < other.virtualStart;
  }

  /** Records that the request has started. Like the methods below, it ignores requests that were never queued. */
  void started(SeatClaim claim) {
    var queue = size == 0 ? null : queueOfClaim.get(claim);
    if (queue != null) {
      queue.waiting.remove(claim);
      size--;
      virtualTime = Math.max(virtualTime, queue.virtualStart);
      queue.virtualStart += claim.width * ESTIMATE_NANOS;
      queue.executing++;
      queue.seats += claim.width;
    }
  }

  void ended(SeatClaim claim, long tookNanos) {
    var queue = queueOfClaim.isEmpty() ? null : queueOfClaim.remove(claim);
    if (queue != null) {
      queue.virtualStart += claim.width * (tookNanos - ESTIMATE_NANOS);
      queue.executing--;
      queue.seats -= claim.width;
      dropIfIdle(queue);
    }
  }

  void withdraw(SeatClaim claim) {
    var queue = queueOfClaim.remove(claim);
    if (queue != null) {
      queue.waiting.remove(claim);
      size--;
      dropIfIdle(queue);
    }
  }

  private void dropIfIdle(Queue queue) {
    if (queue.waiting.isEmpty() && queue.executing == 0) {
      queues.remove(queue.index);
    }
    if (queues.isEmpty()) {
      virtualTime = 0;
    }
  }
}
