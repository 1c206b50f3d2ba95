package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.ratis.internal.DirectLog;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Advances the leader's commit index on the thread that completes a majority: the loop with a follower's response, or
 * the log worker after its fsync. Ratis would wake another thread for each of these. Thread-safe.
 *
 * <p>It commits only commands that were appended while the configuration was committed and not joint. Everything after
 * the last of these is left to Ratis, which has more to do when it commits a configuration.
 */
final class LeaderCommits {
  private final MatchIndexes matches;
  private final Consumer<Failpoint> failpoints;
  private final AtomicReference<@Nullable Range> range = new AtomicReference<>();

  @FunctionalInterface
  interface MatchIndexes {
    /** The last entry that a follower has confirmed to the leader of {@code term}; -1 if there is none. */
    long of(RaftPeerId follower, long term);
  }

  /** All uncommitted entries up to {@code last} are commands, for which a majority of these voters counts. */
  private record Range(
      DirectLog ratis, long term, long last, RaftConfiguration configuration, List<RaftPeerId> voters) {}

  LeaderCommits(MatchIndexes matches, Consumer<Failpoint> failpoints) {
    this.matches = matches;
    this.failpoints = failpoints;
  }

  /** Extends the range to a new entry with commands. The caller holds Ratis' lock. */
  void appended(DirectLog ratis, long term, long index) {
    RaftConfiguration now = ratis.division().getRaftConf();
    Range before = range.get();
    if (before != null && before.term == term && before.configuration.equals(now)) {
      range.set(new Range(ratis, term, index, now, before.voters));
    } else if (now.getLogEntryIndex() <= ratis.log().getLastCommittedIndex() && now.getPreviousPeers().isEmpty()) {
      range.set(new Range(ratis, term, index, now, now.getCurrentPeers().stream().map(RaftPeer::getId).toList()));
    }
  }

  /** Leaves commits to Ratis until the next append. The caller holds Ratis' lock. */
  void leaveToRatis() {
    range.set(null);
  }

  /** Commits what it can after a follower's confirmation. Returns false if Ratis must be notified instead. */
  boolean confirmed(long term, long match) {
    Range now = range.get();
    return now != null && now.term == term && match <= now.last && advance(now);
  }

  /** Commits what it can after a local fsync. Returns false if Ratis must be notified instead. */
  boolean flushed() {
    Range now = range.get();
    return now != null && now.ratis.log().getFlushIndex() <= now.last && advance(now);
  }

  /** Each caller has published its own index before, so the later of two concurrent calls sees both. */
  private boolean advance(Range now) {
    var division = now.ratis.division();
    if (division.getInfo().getCurrentTerm() != now.term || !division.getInfo().isLeader()) {
      return false;
    }
    long[] onDisk = new long[now.voters.size()];
    for (int i = 0; i < onDisk.length; i++) {
      RaftPeerId voter = now.voters.get(i);
      onDisk[i] = voter.equals(division.getId()) ? now.ratis.log().getFlushIndex() : matches.of(voter, now.term);
    }
    failpoints.accept(Failpoint.BEFORE_COMMIT);
    try {
      now.ratis.commit(Math.min(ofMajority(onDisk), now.last), now.term);
      return true;
    } catch (IllegalStateException _) {
      return false; // the log is closing
    }
  }

  /** The highest index that more than half of the voters have reached. Sorts its argument. */
  static long ofMajority(long[] indexes) {
    Arrays.sort(indexes);
    return indexes[(indexes.length - 1) / 2];
  }
}
