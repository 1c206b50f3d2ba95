package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.FaultHandler;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedFunction;

/**
 * Passes a leader's {@linkplain CheckpointOffer offers} to Ratis so that only one thread writes the configuration file.
 * Ratis writes it for each offer and for each applied change of members, through one temporary file and without a lock.
 * A refused offer is repeated by the leader. Thread-safe.
 */
final class ReceivedOffers {
  /**
   * This member's state, against which an offer is checked.
   *
   * @param isApplying whether committed entries are still to be applied
   * @param configurationIndex the index of the configuration that Ratis uses
   * @param configurationTerm the term of that configuration's entry, or 0 if the log does not have it
   */
  record Member(long term, long commitIndex, boolean isApplying, long configurationIndex, long configurationTerm) {
    static Member of(RaftServer.Division self) {
      var log = self.getRaftLog();
      long commitIndex = log.getLastCommittedIndex();
      long index = self.getRaftConf().getLogEntryIndex();
      var entry = index < 0 ? null : log.getTermIndex(index);
      return new Member(self.getInfo().getCurrentTerm(), commitIndex,
          self.getInfo().getLastAppliedIndex() < commitIndex, index, entry == null ? 0 : entry.getTerm());
    }
  }

  private final Supplier<Member> member;
  private final AtomicBoolean saving = new AtomicBoolean();
  private volatile LogEntryProto saved = LogEntryProto.getDefaultInstance();
  /** The term of the leader that offered {@code saved}. Only the thread that has set {@code saving} uses it. */
  private long savedTerm;

  ReceivedOffers(Supplier<Member> member) {
    this.member = member;
  }

  /** Whether an offer is being saved. Entries must be refused meanwhile, because one may change the configuration. */
  boolean isSaving() {
    return saving.get();
  }

  <R> R forward(InstallSnapshotRequestProto offer, CheckedFunction<InstallSnapshotRequestProto, R, IOException> ratis)
      throws IOException {
    LogEntryProto configuration = offer.getLastRaftConfigurationLogEntryProto();
    var self = member.get();
    if (configuration.equals(saved) && configuration.getIndex() == self.configurationIndex()) {
      return ratis.apply(withoutConfiguration(offer));
    }
    if (self.isApplying() || !saving.compareAndSet(false, true)) {
      throw new IOException("this member is still applying its log or saving an earlier offer");
    }
    try {
      if (isOutdated(offer, member.get())) {
        return ratis.apply(withoutConfiguration(offer));
      }
      R reply = ratis.apply(offer);
      saved = configuration;
      savedTerm = offer.getLeaderTerm();
      return reply;
    } finally {
      saving.set(false);
    }
  }

  /**
   * Gives an offer to Ratis. A failure to save the offer's configuration stops the member, because Ratis would use that
   * configuration anyway, and a restart would forget it.
   */
  static InstallSnapshotReplyProto install(
      RaftServer.Division self, InstallSnapshotRequestProto offer, FaultHandler faults) throws IOException {
    var before = self.getRaftConf();
    try {
      return self.getRaftServer().installSnapshot(offer);
    } catch (IOException failed) {
      if (offer.hasLastRaftConfigurationLogEntryProto() && !self.getRaftConf().equals(before)) {
        faults.logUnwritable(failed);
      }
      throw failed;
    }
  }

  /**
   * Whether the offer's configuration is outdated. Ratis takes the configuration of any offer, even from a former
   * leader, and forgets all later ones. It may forget only those that an earlier leader has left uncommitted.
   */
  private boolean isOutdated(InstallSnapshotRequestProto offer, Member self) {
    long inUse = self.configurationIndex();
    long inUseTerm = Math.max(self.configurationTerm(), saved.getIndex() == inUse ? savedTerm : 0);
    return offer.getLeaderTerm() < self.term() || (offer.getLastRaftConfigurationLogEntryProto().getIndex() < inUse
        && (inUse <= self.commitIndex() || inUseTerm >= offer.getLeaderTerm()));
  }

  private static InstallSnapshotRequestProto withoutConfiguration(InstallSnapshotRequestProto offer) {
    return offer.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
  }
}
