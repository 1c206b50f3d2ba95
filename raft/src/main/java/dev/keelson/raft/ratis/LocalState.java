package dev.keelson.raft.ratis;

import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.apply.ApplierGate;
import dev.keelson.raft.checkpoint.Staging;
import dev.keelson.raft.disk.LogFiles;
import dev.keelson.raft.disk.MemberDirectory;
import dev.keelson.store.command.Applier;
import dev.keelson.store.command.LogPosition;
import java.io.IOException;

/**
 * What a member has on disk, checked and ready for Ratis.
 *
 * @param contents of the log at the start
 * @param begins whether there is no log yet
 */
record LocalState(ApplierGate gate, LogFiles files, LogFiles.Contents contents, Staging staging, boolean begins) {
  /** @throws IOException when the directory is not this member's, or is broken */
  static LocalState recover(ReplicaSettings settings, Applier applier) throws IOException {
    ApplierGate gate = new ApplierGate(applier);
    LogPosition applied = gate.applied();
    LogFiles files = RatisNode.files(settings);
    boolean alone = settings.start() == ReplicaSettings.Start.ALONE;
    if (!alone) {
      files.requireFor(applied);
    }
    MemberDirectory.claim(settings);
    LogFiles.Contents contents = files.recover(applied);
    if (alone) {
      SoleVoter.impose(settings, applied, contents.next());
    }
    boolean begins = !files.exists();
    Staging staging = new Staging(settings.checkpoints());
    staging.sweep(settings.directory());
    return new LocalState(gate, files, contents, staging, begins);
  }
}
