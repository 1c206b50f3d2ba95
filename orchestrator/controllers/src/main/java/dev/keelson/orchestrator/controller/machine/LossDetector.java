package dev.keelson.orchestrator.controller.machine;

import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.client.liveness.Reachability;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Decides whether one machine is dead, from what one server observes. Does no I/O. Thread-safe.
 *
 * <p>A machine is dead if it ignores this server's probes, a peer confirms that, and it has shown no sign of life
 * since. Each sign of life starts a new inquiry: a round of probes by peers. The verdict takes a second if the machine
 * responded just before. Otherwise it waits for a missed heartbeat, as a firewall may block all probes.
 */
public final class LossDetector {
  private static final Duration SILENCE_MIN = Duration.ofSeconds(1);

  /** Probes are at most two seconds apart. After a longer gap this process has stalled, and may have missed one. */
  private static final Duration GAP_MAX = Duration.ofSeconds(3);

  /** If a confirmation takes longer, the network has failed, and machines will return one after the other. */
  private static final Duration SUDDEN_MAX = Duration.ofSeconds(10);

  /** The allowance for a late heartbeat. */
  private static final Duration HEARTBEAT_MARGIN = Duration.ofSeconds(5);

  /** The verdict that a machine is dead, with the peers that confirmed its silence. */
  public record Loss(List<String> confirmedBy) {}

  private final Time time;
  private final Supplier<Duration> heartbeatPeriod;
  private final Set<String> confirmedBy = new TreeSet<>();
  private Reachability ownResult = Reachability.UNKNOWN;
  private long probedNanos;
  /** When the machine stopped responding to this server; empty if it did not respond before its silence. */
  private OptionalLong silentNanos = OptionalLong.empty();
  /** When it last responded to any machine; empty if it never did, or has since proved that probes miss it. */
  private OptionalLong respondedNanos = OptionalLong.empty();
  private boolean aliveDuringSilence;
  private long inquiry;
  private long inquiryNanos;
  private long confirmedNanos;
  private long listeningNanos;

  public LossDetector(Time time, Supplier<Duration> heartbeatPeriod) {
    this.time = time;
    this.heartbeatPeriod = heartbeatPeriod;
    this.listeningNanos = time.monotonicNanos();
  }

  /** Records the result of this server's own probe. */
  public synchronized void recordProbe(Reachability result) {
    long now = time.monotonicNanos();
    if (result == Reachability.SILENT && ownResult != Reachability.SILENT) {
      silentNanos = ownResult == Reachability.ANSWERS ? OptionalLong.of(now) : OptionalLong.empty();
      respondedNanos = silentNanos;
      aliveDuringSilence = false;
      beginInquiry();
    } else if (isOlder(probedNanos, GAP_MAX)) {
      beginInquiry();
    }
    ownResult = result;
    probedNanos = now;
  }

  private void beginInquiry() {
    inquiry++;
    inquiryNanos = time.monotonicNanos();
    confirmedBy.clear();
  }

  /** Records that this server begins to receive heartbeats, which only the leader does. */
  public synchronized void startListening() {
    listeningNanos = time.monotonicNanos();
  }

  /** Records that the node's agent has written to the API. */
  public synchronized void recordHeartbeat() {
    if (!confirmedBy.isEmpty()) {
      respondedNanos = OptionalLong.empty();
    }
    aliveDuringSilence = true;
    beginInquiry();
  }

  /** Returns the number of the current inquiry; empty unless other machines should probe. */
  public synchronized OptionalLong inquiry() {
    return ownResult == Reachability.SILENT ? OptionalLong.of(inquiry) : OptionalLong.empty();
  }

  /** Records the result of another machine's probe. */
  public synchronized void recordPeerResult(long number, String peer, Reachability result) {
    if (number != inquiry || ownResult != Reachability.SILENT) {
      return;
    }
    if (result == Reachability.ANSWERS) {
      respondedNanos = OptionalLong.of(time.monotonicNanos());
      aliveDuringSilence = true;
      beginInquiry();
    } else if (result == Reachability.SILENT) {
      confirmedNanos = confirmedBy.isEmpty() ? time.monotonicNanos() : confirmedNanos;
      confirmedBy.add(peer);
    }
  }

  public synchronized Optional<Loss> loss() {
    boolean dead = isConfirmed() && !isOlder(probedNanos, GAP_MAX)
        && (isSudden() ? probedNanos - inquiryNanos >= SILENCE_MIN.toNanos() : hasMissedHeartbeat());
    return dead ? Optional.of(new Loss(List.copyOf(confirmedBy))) : Optional.empty();
  }

  private boolean isSudden() {
    return respondedNanos.isPresent()
        && Math.max(confirmedNanos, listeningNanos) - respondedNanos.getAsLong() <= SUDDEN_MAX.toNanos();
  }

  /** Whether no confirmation can make the machine dead before it has missed a heartbeat. */
  synchronized boolean needsMissedHeartbeat() {
    return respondedNanos.isEmpty();
  }

  private boolean hasMissedHeartbeat() {
    return isOlder(Math.max(confirmedNanos, listeningNanos), heartbeatPeriod.get().plus(HEARTBEAT_MARGIN));
  }

  /** Whether the machine may be dead: it is silent, and has shown no sign of life since, or was found dead anyway. */
  public synchronized boolean isSilent() {
    return ownResult == Reachability.SILENT && (!aliveDuringSilence || loss().isPresent());
  }

  synchronized boolean isAnswering() {
    return ownResult == Reachability.ANSWERS;
  }

  /** Whether the machine has just stopped responding to this server, so that every second counts. */
  synchronized boolean isUrgent() {
    return ownResult == Reachability.SILENT && silentNanos.isPresent() && !isOlder(silentNanos.getAsLong(), SUDDEN_MAX);
  }

  synchronized boolean isConfirmed() {
    return ownResult == Reachability.SILENT && !confirmedBy.isEmpty();
  }

  synchronized boolean isConfirmedFor(Duration duration) {
    return isConfirmed() && isOlder(confirmedNanos, duration);
  }

  private boolean isOlder(long nanos, Duration limit) {
    return time.monotonicNanos() - nanos > limit.toNanos();
  }
}
