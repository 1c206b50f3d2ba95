package dev.keelson.raft.leadership;

import dev.keelson.base.time.Time;
import dev.keelson.raft.LeadershipListener;
import dev.keelson.raft.ReplicationException.Kind;
import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the current {@link MemberRole} and notifies listeners of changes. Only the replica's loop calls it. */
public final class Leadership {
  private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

  private final Loop loop;
  private final Time time;
  private final Supplier<MemberRole> currentRole;
  private final LongPredicate connected;
  private final LeadershipListener listener;
  private final Duration electionTimeout;
  private final List<Consumer<MemberRole>> observers = new ArrayList<>();
  private final AtomicLong changes = new AtomicLong();
  private MemberRole memberRole = new MemberRole.Leaderless(0);
  private long leaderAnnounced;
  private long leaderKnownSinceNanos;
  private long leaderLostNanos;

  /** @param connected whether a member can be reached */
  public Leadership(Loop loop, Time time, Supplier<MemberRole> currentRole, LongPredicate connected,
      LeadershipListener listener, Duration electionTimeout) {
    this.loop = loop;
    this.time = time;
    this.currentRole = currentRole;
    this.connected = connected;
    this.listener = listener;
    this.electionTimeout = electionTimeout;
    this.leaderKnownSinceNanos = time.monotonicNanos();
    this.leaderLostNanos = leaderKnownSinceNanos;
  }

  /** Adds a listener before the first {@link #refresh}. The loop calls listeners in the order of registration. */
  public void addListener(Consumer<MemberRole> observer) {
    observers.add(observer);
  }

  public MemberRole memberRole() {
    loop.assertOwned();
    return memberRole;
  }

  /** Returns how long this member has had no leader, across failed elections; 0 if it has one. */
  public long leaderlessNanos(long nowNanos) {
    return memberRole() instanceof MemberRole.Leaderless ? nowNanos - leaderLostNanos : 0;
  }

  /** Returns the number of leader changes. Thread-safe. */
  public long changes() {
    return changes.get();
  }

  /** Reads the current role, and notifies the listeners if it has changed. */
  public void refresh(long selfId) {
    loop.assertOwned();
    MemberRole now = currentRole.get();
    if (now.equals(memberRole)) {
      return;
    }
    MemberRole before = memberRole;
    memberRole = now;
    if (before instanceof MemberRole.Leading) {
      listener.leadershipLost();
    }
    notifyOfLeader(leaderOf(now, selfId), selfId);
    if (now instanceof MemberRole.Leading(long term)) {
      listener.elected(term);
    }
    observers.forEach(observer -> observer.accept(now));
  }

  /** Drops the role when the replica stops. */
  public void resign() {
    loop.assertOwned();
    if (memberRole instanceof MemberRole.Leading) {
      listener.leadershipLost();
    }
    memberRole = new MemberRole.Leaderless(memberRole.term());
  }

  /**
   * Returns the error for a request that timed out, as in etcd: if a leader was elected within two election timeouts
   * after the start of the request, the previous leader has failed.
   */
  public Kind timeoutKind(long startedNanos) {
    loop.assertOwned();
    long failedNanos = leaderKnownSinceNanos - 2 * electionTimeout.toNanos();
    if (startedNanos - failedNanos > 0 && startedNanos - leaderKnownSinceNanos < 0) {
      return Kind.TIMED_OUT_LEADER_FAILURE;
    }
    return switch (memberRole) {
      case MemberRole.Leaderless _ -> Kind.TIMED_OUT_LEADER_FAILURE;
      case MemberRole.Following(long _, long leader) when !connected.test(leader) -> Kind.TIMED_OUT_CONNECTION_LOST;
      case MemberRole.Following _, MemberRole.Leading _ -> Kind.TIMED_OUT;
    };
  }

  private void notifyOfLeader(long leader, long selfId) {
    if (leader == leaderAnnounced) {
      return;
    }
    if (leader == selfId) {
      LOG.info("{} became leader at term {}", Long.toHexString(selfId), memberRole.term());
    }
    LOG.info("raft.node: {} {} at term {}",
        Long.toHexString(selfId), change(leaderAnnounced, leader), memberRole.term());
    leaderAnnounced = leader;
    if (leader == 0) {
      leaderLostNanos = time.monotonicNanos();
    } else {
      leaderKnownSinceNanos = time.monotonicNanos();
      changes.incrementAndGet();
    }
    listener.leaderChanged(leader);
  }

  /** Uses etcd's wording, which operators search for. */
  private static String change(long before, long leader) {
    if (leader == 0) {
      return "lost leader " + Long.toHexString(before);
    }
    return before == 0
        ? "elected leader " + Long.toHexString(leader)
        : "changed leader from " + Long.toHexString(before) + " to " + Long.toHexString(leader);
  }

  private static long leaderOf(MemberRole memberRole, long selfId) {
    return switch (memberRole) {
      case MemberRole.Leading _ -> selfId;
      case MemberRole.Following(long _, long leader) -> leader;
      case MemberRole.Leaderless _ -> 0;
    };
  }
}
