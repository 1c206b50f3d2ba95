package dev.keelson.orchestrator.controller.machine;

import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.client.liveness.Reachability;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether one machine is dead, from what one server observes. No I/O; any thread.
 *
 * <p>A machine is dead if it has answered this server before, is silent now, and another machine confirms that. Any
 * sign of life during the silence leaves the node to Kubernetes' timing, until it answers this server again.
 */
public final class LossDetector {
  private static final Duration SILENCE_MIN = Duration.ofSeconds(1);

  /** Probes take about a second. After a longer gap this process has stalled, and may have missed a response. */
  private static final Duration GAP_MAX = Duration.ofSeconds(3);

  /** If nobody confirms for so long, the network has failed, and machines will return one after the other. */
  private static final Duration INQUIRY_MAX = Duration.ofSeconds(10);

  /** Enough to evict the pods of several nodes at Kubernetes' pace. */
  private static final Duration LOSS_MAX = Duration.ofMinutes(2);

  private enum State { UNDECIDED, ANSWERING, SILENT }

  /** The evidence. The silence counts from the first probe without a response. */
  public record Loss(Duration silence, List<String> confirmedBy) {}

  private final Time time;
  private final Set<String> confirmedBy = new TreeSet<>();
  private State state = State.UNDECIDED;
  private long inquiry;
  private long silentNanos;
  private long inquiryNanos;
  private long probedNanos;

  public LossDetector(Time time) {
    this.time = time;
  }

  /** Takes the result of this server's own probe. */
  public synchronized void probed(Reachability result) {
    long now = time.monotonicNanos();
    if (result != Reachability.SILENT) {
      state = result == Reachability.ANSWERS ? State.ANSWERING : State.UNDECIDED;
    } else if (state == State.ANSWERING) {
      state = State.SILENT;
      silentNanos = now;
      beginInquiry(now);
    } else if (isOlder(probedNanos, GAP_MAX)) {
      beginInquiry(now);
    }
    probedNanos = now;
  }

  private void beginInquiry(long now) {
    inquiry++;
    inquiryNanos = now;
    confirmedBy.clear();
  }

  /** The node's agent has written to the API. */
  public synchronized void heartbeat() {
    if (state == State.SILENT) {
      state = State.UNDECIDED;
    }
  }

  /** The number of the inquiry, while other machines should be asked to probe. */
  public synchronized OptionalLong inquiry() {
    return isSuspect() && confirmedBy.isEmpty() ? OptionalLong.of(inquiry) : OptionalLong.empty();
  }

  /** Takes the results of other machines, by their names. */
  public synchronized void answered(long number, Map<String, Reachability> results) {
    if (number != inquiry || !isSuspect()) {
      return;
    }
    results.forEach((peer, result) -> {
      if (result == Reachability.ANSWERS) {
        state = State.UNDECIDED;
      } else if (result == Reachability.SILENT) {
        confirmedBy.add(peer);
      }
    });
  }

  public synchronized Optional<Loss> loss() {
    boolean dead = isSuspect() && !confirmedBy.isEmpty() && probedNanos - inquiryNanos >= SILENCE_MIN.toNanos()
        && !isOlder(probedNanos, GAP_MAX);
    return dead ? Optional.of(new Loss(Duration.ofNanos(probedNanos - silentNanos), List.copyOf(confirmedBy)))
        : Optional.empty();
  }

  /** Whether the machine has stopped answering, without a sign of life since. */
  synchronized boolean isSilent() {
    return state == State.SILENT;
  }

  synchronized boolean isAnswering() {
    return state == State.ANSWERING;
  }

  /** Whether the decision depends on continuous probes. */
  synchronized boolean isSuspect() {
    return isSilent() && !isOlder(silentNanos, confirmedBy.isEmpty() ? INQUIRY_MAX : LOSS_MAX);
  }

  private boolean isOlder(long nanos, Duration limit) {
    return time.monotonicNanos() - nanos > limit.toNanos();
  }
}
