package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.FaultHandler;
import dev.keelson.store.model.DamagedData;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Detects that this member has lost entries, because an old copy of its disk was restored or the disk lost synced
 * writes. The other members rely on its earlier acknowledgements. They know its last commit index, which the leader
 * includes in heartbeats. Only the replica's loop calls it.
 */
public final class OldCopyCheck {
  private final long selfId;
  private final FaultHandler faults;

  public OldCopyCheck(long selfId, FaultHandler faults) {
    this.selfId = selfId;
    this.faults = faults;
  }

  /**
   * Whether the log or state, which ends at {@code last}, has all that this member ever committed. If not, it exits.
   */
  boolean hasAllCommitted(AppendEntriesRequestProto heartbeat, long last) {
    long had = Math.max(last, 0); // 0 also stands for a member of which nothing is known
    for (CommitInfoProto known : heartbeat.getCommitInfosList()) {
      if (known.getCommitIndex() > had && MemberIds.of(RaftPeerId.valueOf(known.getServer().getId())) == selfId) {
        faults.fault("this member has lost some of its data", new DamagedData(
            "its log ends with entry %d, but it had committed entry %d according to the leader: its data"
                .formatted(last, known.getCommitIndex())
                + " directory is an old copy, or its disk lost synced writes. Remove the member"
                + " (keelson-etcdctl member remove %x),".formatted(selfId)
                + " add it again (keelson-etcdctl member add), and start it with an empty --data-dir and"
                + " --initial-cluster-state existing"));
        return false;
      }
    }
    return true;
  }
}
