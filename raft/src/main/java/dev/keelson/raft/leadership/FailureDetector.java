package dev.keelson.raft.leadership;

import dev.keelson.base.time.Time;
import dev.keelson.raft.MemberLoss;
import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Distinguishes a dead member from a slow one. A follower watches its leader and starts the election; the leader
 * watches all others and reports those that it has lost. Only the replica's loop calls it, except for
 * {@link #addListener}.
 *
 * <p>When a heartbeat is overdue, it opens a connection to the member. The kernel accepts that for a process that is
 * merely stalled, so a busy machine gets more time than a dead one, and still more if there have been stalls lately.
 * While heartbeats arrive, it sends nothing.
 *
 * <p>A leader whose connection has closed, and whose port refuses a new one, has exited. It is replaced at once.
 */
public final class FailureDetector {
  // All times are in percent of the election timeout. Heartbeats are 50 apart.
  private static final int OVERDUE = 65;
  private static final int CONNECT_TIMEOUT = 35;
  private static final int DOWN = 100;
  private static final HangTimeouts CALM = new HangTimeouts(120, 200);
  /** For a leader, this is the upper end of etcd's random election timeout. */
  private static final HangTimeouts STALLING = new HangTimeouts(200, 400);
  /** The minimum silence that counts as a stall when the member returns. */
  private static final int STALL = 80;
  /** How long a stall of any member, this one included, makes further ones likely. */
  private static final int STALL_MEMORY = 3_000;
  /** Followers start elections one after the other, because a split vote costs another timeout. */
  private static final int STAGGER = 15;
  private static final int STEP = 4;
  /** A timer that is later than this shows that this member was stalled itself, and may have unread messages. */
  private static final int LATE_MAX = 25;

  private final Loop loop;
  private final Time time;
  private final Group group;
  private final long selfId;
  private final long percentNanos;
  private final Map<Long, Silence> silences = new HashMap<>();
  private final List<Consumer<Map<Long, MemberLoss>>> listeners = new ArrayList<>();
  private Map<Long, MemberLoss> reported = Map.of();
  private Loop.Timer timer = Loop.Timer.NONE;
  private long dueNanos;
  private long calmFromNanos;

  /** This member's view of the others. */
  public interface Group {
    MemberRole memberRole();

    Set<Long> voters();

    /** Returns when the member's last message arrived, or {@code otherwise} if that is later. */
    long lastReceivedNanos(long memberId, long otherwise);

    /** Whether a new connection to that member's peer port is accepted or refused; fails if it is neither. */
    CompletableFuture<Boolean> accepts(long memberId);

    /** Whether the connection that carried that member's last request has closed. */
    boolean hasDisconnected(long memberId);

    /** Whether that member has reported to this leader that it has stepped aside. */
    boolean isAside(long memberId);

    /** Starts an election with a pre-vote, unless this member has heard from a leader or candidate meanwhile. */
    void campaign();

    /** Starts an election with a pre-vote if this member still follows that leader, even just after a heartbeat. */
    void replace(long leaderId);
  }

  /** The silence after which a member whose port is open counts as hung: as the leader, and for its other roles. */
  private record HangTimeouts(int leader, int member) {}

  private enum Port {
    UNTRIED, TRYING, OPEN, UNREACHABLE, REFUSED;

    boolean isClosed() {
      return this == UNREACHABLE || this == REFUSED;
    }
  }

  /** One period of silence of one member. */
  private static final class Silence {
    final long sinceNanos;
    Port port = Port.UNTRIED;
    long triedNanos;

    Silence(long sinceNanos) {
      this.sinceNanos = sinceNanos;
    }
  }

  public FailureDetector(Loop loop, Time time, Group group, long selfId, Duration electionTimeout) {
    this.loop = loop;
    this.time = time;
    this.group = group;
    this.selfId = selfId;
    this.percentNanos = Math.max(1, electionTimeout.toNanos() / 100);
    this.dueNanos = time.monotonicNanos();
    this.calmFromNanos = dueNanos;
  }

  /** Calls {@code listener} on the loop with the lost voters, now and after each change. Thread-safe. */
  public void addListener(Consumer<Map<Long, MemberLoss>> listener) {
    loop.post(() -> {
      listeners.add(listener);
      listener.accept(reported);
    });
  }

  /** Checks all watched members, and schedules the next check. Call it also after a change of role or a disconnect. */
  public void tick() {
    loop.assertOwned();
    long now = time.monotonicNanos();
    MemberRole role = group.memberRole();
    select(role, now);
    boolean stalled = now - dueNanos > LATE_MAX * percentNanos;
    if (stalled || silences.entrySet().stream().anyMatch(each -> hasRecovered(each.getKey(), each.getValue()))) {
      calmFromNanos = now + STALL_MEMORY * percentNanos;
    }
    silences.replaceAll((id, watch) -> renewed(id, watch, now, stalled));
    boolean orphaned = isOrphaned(role, now);
    silences.forEach((id, watch) -> probePort(id, watch, now, orphaned));
    if (role instanceof MemberRole.Following(long _, long leader)) {
      campaignIfDue(leader, now, orphaned);
    }
    report(role instanceof MemberRole.Leading ? lost(now) : Map.of());
    long pause = orphaned ? STEP
        : silences.values().stream().mapToLong(watch -> pause(silence(watch, now))).min().orElse(DOWN);
    timer.cancel();
    dueNanos = now + pause * percentNanos;
    timer = loop.after(Duration.ofNanos(pause * percentNanos), this::tick);
  }

  /** During an election the former leader stays watched, so that its successor knows at once that it is down. */
  private void select(MemberRole role, long now) {
    Set<Long> watched = switch (role) {
      case MemberRole.Leading _ -> group.voters();
      case MemberRole.Following(long _, long leader) -> Set.of(leader);
      case MemberRole.Leaderless _ -> Set.copyOf(silences.keySet());
    };
    silences.keySet().retainAll(watched);
    watched.stream().filter(id -> id != selfId).forEach(id -> silences.putIfAbsent(id, new Silence(now)));
  }

  /** Whether this is a follower whose leader has disconnected, and has not been silent for long enough to be down. */
  private boolean isOrphaned(MemberRole role, long now) {
    if (!(role instanceof MemberRole.Following(long _, long leader)) || !group.hasDisconnected(leader)) {
      return false;
    }
    Silence watch = silences.get(leader);
    return watch != null && silence(watch, now) < DOWN;
  }

  /** A member that was down or hung has failed rather than stalled. */
  private boolean hasRecovered(long id, Silence watch) {
    long silence = silence(watch, group.lastReceivedNanos(id, watch.sinceNanos));
    return watch.port == Port.OPEN && silence >= STALL && silence < STALLING.member();
  }

  private HangTimeouts hangTimeouts(long now) {
    return now - calmFromNanos < 0 ? STALLING : CALM;
  }

  private Silence renewed(long id, Silence watch, long now, boolean stalled) {
    long lastReceived = group.lastReceivedNanos(id, watch.sinceNanos);
    if (stalled && (!watch.port.isClosed() || lastReceived != watch.sinceNanos)) {
      return new Silence(now - Math.min(now - lastReceived, OVERDUE * percentNanos)); // the evidence is collected again
    }
    return lastReceived == watch.sinceNanos ? watch : new Silence(lastReceived);
  }

  private void probePort(long id, Silence watch, long now, boolean orphaned) {
    long sinceTried = (now - watch.triedNanos) / percentNanos;
    if (watch.port == Port.TRYING && sinceTried >= CONNECT_TIMEOUT) {
      watch.port = Port.UNREACHABLE;
    }
    boolean due = switch (watch.port) {
      case UNTRIED -> orphaned || silence(watch, now) >= OVERDUE;
      // A stalled member can still die, and an exiting one may close its port last.
      case OPEN -> sinceTried >= (orphaned ? STEP : DOWN);
      case TRYING, UNREACHABLE, REFUSED -> false; // One that was down sends something as soon as it is back.
    };
    if (due) {
      watch.port = Port.TRYING;
      watch.triedNanos = now;
      loop.deliver(group.accepts(id),
          (accepted, _) -> watch.port = accepted == null ? Port.UNREACHABLE : accepted ? Port.OPEN : Port.REFUSED);
    }
  }

  private void campaignIfDue(long leader, long now, boolean orphaned) {
    Silence watch = silences.get(leader);
    if (watch == null || (!orphaned && silence(watch, now) < DOWN)) {
      return;
    }
    Set<Long> voters = group.voters();
    if (!voters.contains(selfId)) {
      return;
    }
    long turn = STEP + STAGGER * voters.stream().filter(id -> id != leader && id < selfId).count();
    if (orphaned && watch.port == Port.REFUSED && now - watch.triedNanos >= turn * percentNanos) {
      group.replace(leader);
    } else if (silence(watch, now) >= turn + (watch.port.isClosed() ? DOWN : hangTimeouts(now).leader())) {
      group.campaign();
    }
  }

  private Map<Long, MemberLoss> lost(long now) {
    var lost = new HashMap<Long, MemberLoss>();
    silences.forEach((id, watch) -> {
      if (silence(watch, now) >= (watch.port.isClosed() ? DOWN : hangTimeouts(now).member())) {
        lost.put(id, watch.port.isClosed() ? MemberLoss.DOWN : MemberLoss.HUNG);
      } else if (group.isAside(id)) {
        lost.put(id, MemberLoss.ASIDE);
      }
    });
    return Map.copyOf(lost);
  }

  private void report(Map<Long, MemberLoss> lost) {
    if (!lost.equals(reported)) {
      reported = lost;
      listeners.forEach(listener -> listener.accept(lost));
    }
  }

  private static long pause(long silence) {
    if (silence < OVERDUE) {
      return OVERDUE - silence;
    }
    return silence < STALLING.member() ? STEP : CONNECT_TIMEOUT;
  }

  private long silence(Silence watch, long now) {
    return (now - watch.sinceNanos) / percentNanos;
  }
}
