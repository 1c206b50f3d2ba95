package dev.keelson.raft;

import dev.keelson.store.model.Member;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Settings of a replica.
 *
 * @param directory the directory of the Raft log; created when missing
 * @param checkpoints the directory for checkpoints in transfer, on the file system of this member's state
 * @param memberId this member, one of {@code members}
 * @param members the known members, which are the voters of a new cluster. After a restart, the configuration in the
 *     log takes precedence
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
  /** How the member gets its initial configuration. */
  public enum Start {
    /** Bootstraps a new cluster with {@code members} as its voters. */
    FOUNDS,
    /** Joins a running cluster with an empty log; the leader provides the configuration. */
    JOINS,
    /** Becomes the only voter regardless of its log, because the majority is permanently lost. */
    ALONE
  }

  public ReplicaSettings {
    members = List.copyOf(members);
    listen = List.copyOf(listen);
  }
}
