package dev.keelson.raft;

import dev.keelson.store.model.Member;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Settings of a replica.
 *
 * @param directory for the Raft log; created when missing
 * @param checkpoints for states that go to or come from other members, on the file system of this member's state
 * @param memberId this member, one of {@code members}
 * @param members as far as known, with their peer URLs; the voters of a new cluster. On a restart from data the log's
 *     own configuration wins
 * @param listen where to accept peers, at least one: TCP addresses or unix sockets
 * @param snapshotEntries log entries between snapshots (etcd's {@code --snapshot-count})
 * @param requestBytesMax the largest command that this member proposes
 * @param fsync false only for {@code --unsafe-no-fsync}
 */
public record ReplicaSettings(
    Path directory,
    Path checkpoints,
    long clusterId,
    long memberId,
    List<Member> members,
    Start start,
    List<SocketAddress> listen,
    Duration heartbeat,
    Duration electionTimeout,
    long snapshotEntries,
    int requestBytesMax,
    boolean fsync) {
  /** The initial voters. */
  public enum Start {
    /** The members: they begin a cluster. */
    FOUNDS,
    /** Joins a running cluster with an empty log; the leader provides the configuration. */
    JOINS,
    /** This member, the only one of {@code members}, whatever its log says: the majority is lost for good. */
    ALONE
  }

  public ReplicaSettings {
    members = List.copyOf(members);
    listen = List.copyOf(listen);
  }
}
