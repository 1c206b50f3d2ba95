package dev.keelson.raft.membership;

import dev.keelson.base.time.Time;
import dev.keelson.raft.LeadershipListener;
import dev.keelson.raft.wire.Links;
import dev.keelson.raft.wire.PeerListener;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Disconnects removed members, and stops this member if it is removed. Only the replica's loop calls it.
 *
 * <p>A removed member continues until the configuration without it is in force: a cluster of two needs it for that.
 */
public final class MemberRemoval {
  /** Gives others time to receive the last messages; etcd's own delay. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final Time time;
  private final long selfId;
  private final Links links;
  private final PeerListener peerListener;
  private final LeadershipListener listener;
  private long outSinceNanos;
  private boolean out;
  private boolean reported;

  public MemberRemoval(Time time, long selfId, Links links, PeerListener peerListener, LeadershipListener listener) {
    this.time = time;
    this.selfId = selfId;
    this.links = links;
    this.peerListener = peerListener;
    this.listener = listener;
  }

  /** Must be called regularly. */
  public void tick(Configuration now, Set<Long> removed) {
    if (now.settled()) {
      Set<Long> departed = removed.stream().filter(id -> !now.has(id)).collect(Collectors.toSet());
      peerListener.setRemoved(departed);
      links.drop(departed);
    }
    boolean outNow = removed.contains(selfId) && (!now.has(selfId) || now.voters().equals(Set.of(selfId)));
    if (outNow && !out) {
      outSinceNanos = time.monotonicNanos();
    }
    out = outNow;
    if (out && time.monotonicNanos() - outSinceNanos > GRACE.toNanos()) {
      reportRemoval();
    }
  }

  /** Reports this member's removal to the listener, once. */
  public void reportRemoval() {
    if (!reported) {
      reported = true;
      listener.removedFromCluster();
    }
  }
}
