package dev.keelson.raft.ratis.rpc;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.function.CheckedFunction;

/**
 * Passes a leader's {@linkplain CheckpointOffer offers} to Ratis so that only one thread writes the configuration
 * file. Ratis writes it for each offer and for each applied change of members, through one temporary file and without
 * a lock. A refused offer is repeated by the leader. Any thread.
 */
final class ReceivedOffers {
  private final BooleanSupplier isApplying;
  private final LongSupplier configurationIndex;
  private final AtomicBoolean saving = new AtomicBoolean();
  private volatile LogEntryProto saved = LogEntryProto.getDefaultInstance();

  /**
   * @param isApplying whether committed entries are still to be applied
   * @param configurationIndex of the configuration that Ratis uses
   */
  ReceivedOffers(BooleanSupplier isApplying, LongSupplier configurationIndex) {
    this.isApplying = isApplying;
    this.configurationIndex = configurationIndex;
  }

  /** If so, the member must take no entries: one of them may be a change of members. */
  boolean isSaving() {
    return saving.get();
  }

  <R> R pass(InstallSnapshotRequestProto offer, CheckedFunction<InstallSnapshotRequestProto, R, IOException> ratis)
      throws IOException {
    LogEntryProto configuration = offer.getLastRaftConfigurationLogEntryProto();
    if (configuration.equals(saved) && configuration.getIndex() == configurationIndex.getAsLong()) {
      return ratis.apply(offer.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
    }
    if (isApplying.getAsBoolean() || !saving.compareAndSet(false, true)) {
      throw new IOException("this member is still applying its log or saving an earlier offer");
    }
    try {
      R reply = ratis.apply(offer);
      saved = configuration;
      return reply;
    } finally {
      saving.set(false);
    }
  }
}
