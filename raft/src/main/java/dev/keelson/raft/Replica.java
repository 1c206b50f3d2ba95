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
 * This member's participation in the replicated log.
 *
 * <p>Futures complete exceptionally with a {@link ReplicationException} only. They complete on a thread of this module:
 * what is chained to them must be short and must not block.
 */
public interface Replica extends AutoCloseable {
  /**
   * Replicates a command. Completes after this member itself has applied it. Follower or leader makes no difference.
   *
   * <p>Retries by itself as long as it is certain that the command was not and will not be applied; after
   * {@code timeout} the outcome is unknown.
   */
  default CompletableFuture<Reply> propose(Command command, Duration timeout) {
    return propose(command, timeout, Duration.ZERO);
  }

  /** The same, but after {@code timeout} it waits for up to {@code grace}, unless no leader was known for as long. */
  CompletableFuture<Reply> propose(Command command, Duration timeout, Duration grace);

  /**
   * As {@link #propose}, for commands that only the leader of one term may decide: in any other term the command is not
   * applied, and fails.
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

  /** The same, but after {@code timeout} it waits for up to {@code grace}, unless no leader was known for as long. */
  CompletableFuture<Void> readBarrier(Duration timeout, Duration grace);

  /**
   * Brings a question to the leader's {@link LeaderQueries}, also when this member leads. The leader has proved its
   * leadership to a majority after the question arrived and before it answers.
   */
  CompletableFuture<byte[]> askLeader(byte[] question, Duration timeout);

  /**
   * Whether the state has everything that this member may have applied or acknowledged before it started. False after a
   * crash that left entries in the log of which it is unknown whether they are committed, until a leader tells. Cheap.
   */
  boolean isRecovered();

  /** What this member knows about the cluster right now. Cheap. */
  RaftStatus status();

  /** What has happened since the start. Cheap. */
  ReplicaFigures figures();

  /** The entries that were sent to other members and received from them. Cheap. */
  AppendFigures appends();

  /** The traffic with each other member, by id. Cheap. */
  Map<Long, PeerFigures> peers();

  /**
   * Sets the members of the cluster as this member has applied them: after the start, and after every change. The
   * leader changes Raft's configuration accordingly; a new member is added once it runs.
   *
   * @param removed ids of members that were removed for good
   */
  void members(List<Member> members, Set<Long> removed);

  /**
   * The last index that another member has in its log; empty unless this one leads and has received a response from it.
   * Cheap.
   */
  OptionalLong matchIndex(long memberId);

  /** How long the connection to another member has existed; empty if there is none. Cheap. */
  Optional<Duration> connectedFor(long memberId);

  /**
   * Calls {@code listener} with the voters from which this member, as the leader, receives nothing: soon, and after
   * each change. While another member leads, there are none. The listener must not block.
   */
  void onLostMembers(Consumer<Map<Long, MemberLoss>> listener);

  /**
   * Completes when Raft's configuration, which follows the list of members, gives that member a vote; or after the
   * timeout, also normally.
   */
  CompletableFuture<Void> awaitVoter(long memberId, Duration timeout);

  /** Hands leadership to another voter; completes when it leads. Only the leader can. */
  CompletableFuture<Void> transferLeadership(long memberId, Duration timeout);

  /** From now on, this member hands leadership on whenever it gets it and another voter can take it. */
  void avoidLeadership();

  /**
   * While its disk is short of space, this member steps aside if the others are a majority with room.
   *
   * @param stays keeps it from stepping aside while it still has to write, for example to disarm its alarm
   */
  void reportDisk(boolean isShort, boolean stays);

  /** Cheap. */
  Participation participation();

  /** If so, the state is outdated, and proposals and reads fail at once for lack of a leader. Cheap. */
  default boolean isAside() {
    return participation() == Participation.ASIDE;
  }

  /** Hands leadership over if this member leads others, then stops. Idempotent. */
  @Override
  void close();
}
