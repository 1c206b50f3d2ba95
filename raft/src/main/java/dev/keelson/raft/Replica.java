package dev.keelson.raft;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * This member's copy of the replicated log. Thread-safe; the getters are cheap.
 *
 * <p>Futures complete exceptionally with a {@link ReplicationException} only. They complete on a thread of this module:
 * dependent actions must be short and must not block.
 */
public interface Replica extends AutoCloseable {
  /**
   * Replicates a command. Completes after this member itself has applied it. Works on any member.
   *
   * <p>Retries by itself as long as it is certain that the command was not and will not be applied; after
   * {@code timeout} the outcome is unknown.
   */
  default CompletableFuture<Reply> propose(Command command, Duration timeout) {
    return propose(command, timeout, Duration.ZERO);
  }

  /** Extends {@code timeout} by up to {@code grace}, unless no leader was known for a whole {@code timeout}. */
  CompletableFuture<Reply> propose(Command command, Duration timeout, Duration grace);

  /**
   * Proposes a command that only the leader of one term may decide. In any other term the command is not applied, and
   * fails.
   *
   * @param term as passed to {@link LeadershipListener#elected}
   */
  CompletableFuture<Reply> proposeInTerm(long term, Command command, Duration timeout);

  /**
   * Completes when this member has applied everything that any member had acknowledged before the call, as confirmed by
   * a majority after the call (Raft, section 6.4). Many callers share one round.
   */
  default CompletableFuture<Void> readBarrier(Duration timeout) {
    return readBarrier(timeout, Duration.ZERO);
  }

  /** Extends {@code timeout} by up to {@code grace}, unless no leader was known for a whole {@code timeout}. */
  CompletableFuture<Void> readBarrier(Duration timeout, Duration grace);

  /**
   * Sends a query to the leader's {@link LeaderQueries}, even if this member leads. A majority confirms the leadership
   * after the query arrives and before the leader responds.
   */
  CompletableFuture<byte[]> queryLeader(byte[] query, Duration timeout);

  /**
   * Whether the state has everything that this member may have applied or acknowledged before it started. False after a
   * crash that left entries in the log of which it is unknown whether they are committed, until a leader resolves them.
   */
  boolean isRecovered();

  RaftStatus status();

  ReplicaStats stats();

  AppendStats appendStats();

  /** Returns the traffic with each other member, by id. */
  Map<Long, PeerStats> peerStats();

  /**
   * Sets the members of the cluster as this member has applied them: after the start, and after every change. The
   * leader changes Raft's configuration accordingly; a new member is added once it runs.
   *
   * @param removed ids of members that were removed permanently
   */
  void setMembers(List<Member> members, Set<Long> removed);

  /** Returns the last index in another member's log; empty unless this member leads and has had a response from it. */
  OptionalLong matchIndex(long memberId);

  /** Returns the age of the connection to another member; empty if there is none. */
  Optional<Duration> connectedFor(long memberId);

  /**
   * Calls {@code listener} with the voters from which this member, as the leader, receives nothing: soon, and after
   * each change. While another member leads, there are none. The listener must not block.
   */
  void onLostMembers(Consumer<Map<Long, MemberLoss>> listener);

  /** Completes when Raft's configuration gives the member a vote. Also completes normally at the timeout. */
  CompletableFuture<Void> awaitVoter(long memberId, Duration timeout);

  /** Hands leadership to another voter; completes when it leads. Fails unless this member leads. */
  CompletableFuture<Void> transferLeadership(long memberId, Duration timeout);

  /** From now on, this member transfers leadership whenever it is elected and another voter can take it. */
  void avoidLeadership();

  /**
   * Reports the disk's state. A member short of space steps aside if a majority of others has enough.
   *
   * @param mustStay true while this member must not step aside because it has to write, for example to disarm its alarm
   */
  void reportDisk(boolean lowOnSpace, boolean mustStay);

  Participation participation();

  /** Whether this member has stepped aside. Its state is then outdated, and proposals and reads fail at once. */
  default boolean isAside() {
    return participation() == Participation.ASIDE;
  }

  /** Hands leadership over if this member leads others, then stops. Idempotent. */
  @Override
  void close();
}
