package dev.keelson.raft.ratis;

import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.apply.ApplierGate;
import dev.keelson.raft.checkpoint.Staging;
import dev.keelson.raft.disk.AppliedMark;
import dev.keelson.raft.disk.ConfigurationFile;
import dev.keelson.raft.disk.LogFiles;
import dev.keelson.raft.disk.MemberDirectory;
import dev.keelson.store.command.Applier;
import dev.keelson.store.command.LogPosition;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A member's data at startup, after its log has been checked and the entries known to be committed have been applied.
 *
 * @param contents the contents of the log at the start
 * @param begins whether there is no log yet
 * @param replayed whether entries were applied that are not flushed yet
 * @param goal the entry that the state must reach to have all that this member may have applied before the start
 */
record LocalState(ApplierGate gate, LogFiles files, LogFiles.Contents contents, Staging staging, boolean begins,
    boolean replayed, AppliedMark mark, LogPosition goal) {
  /** @throws IOException when the directory is not this member's, or is broken */
  static LocalState recover(ReplicaSettings settings, Applier applier) throws IOException {
    LogPosition flushed = applier.applied();
    Path markFile = AppliedMark.pathNextTo(settings.checkpoints());
    AppliedMark.Content before = AppliedMark.read(markFile);
    LogFiles files = RatisNode.files(settings);
    boolean alone = settings.start() == ReplicaSettings.Start.ALONE;
    if (!alone) {
      files.requireFor(later(flushed, before.applied()));
    }
    MemberDirectory.claim(settings);
    var replay = new LogReplay(files, before, settings.memberId());
    LogFiles.Contents contents = files.recover(flushed, replay::inspect);
    new ConfigurationFile(files.directory()).removeObstacles();
    if (alone) {
      if (replay.lacksAppliedEntries(flushed)) {
        throw new IOException(("this member has applied entry %d, which is neither in its state nor in a log in %s:"
            + " mount the disk of its log, or set the --wal-dir that it used before; to start without the newest"
            + " writes, remove %s").formatted(before.applied().index(), settings.directory(), markFile));
      }
      SoleVoter.writeConfiguration(settings, flushed, contents.next());
    }
    LogPosition goal = replay.run(new ApplierGate(applier));
    AppliedMark mark = AppliedMark.open(markFile, later(applier.applied(), before.applied()));
    Staging staging = new Staging(settings.checkpoints());
    staging.removeLeftovers(settings.directory());
    return new LocalState(new ApplierGate(applier, mark::applied), files, contents, staging, !files.exists(),
        applier.applied().index() > flushed.index(), mark, goal);
  }

  boolean isRecovered() {
    return LogReplay.hasReached(gate.applied(), goal);
  }

  private static LogPosition later(LogPosition one, LogPosition other) {
    return one.index() >= other.index() ? one : other;
  }
}
