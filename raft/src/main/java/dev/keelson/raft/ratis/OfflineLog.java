package dev.keelson.raft.ratis;

import dev.keelson.raft.apply.ApplierGate;
import dev.keelson.raft.disk.AppliedMark;
import dev.keelson.raft.disk.LogCopy;
import dev.keelson.raft.disk.LogFiles;
import dev.keelson.store.command.Applier;
import dev.keelson.store.command.LogPosition;
import java.io.IOException;
import java.nio.file.Path;

/** A member's log in its configured directory, for tools that work on its files. */
public record OfflineLog(Path directory, long clusterId) {
  /**
   * Brings the state of a stopped member up to everything that it had applied or acknowledged.
   *
   * @throws IOException if that is not possible without other members, with the remedy
   */
  public void replay(Applier state, long memberId, AppliedMark.Content mark) throws IOException {
    if (mark.stoppedCleanly() && !files().exists() && state.applied().index() >= mark.applied().index()) {
      return;
    }
    requireExists();
    var replay = new LogReplay(files(), mark, memberId);
    files().recover(state.applied(), replay::inspect);
    LogPosition goal = replay.run(new ApplierGate(state));
    if (!LogReplay.hasReached(state.applied(), goal)) {
      throw new IOException(("this member was not stopped cleanly, and only a majority of its cluster can tell whether"
          + " entries %d to %d of its log are committed: start it with the other members and stop it again, or, if"
          + " they are lost, start it with --force-new-cluster").formatted(state.applied().index() + 1, goal.index()));
    }
  }

  /**
   * Applies every entry, as a member does that continues without the others: the last ones may have been acknowledged
   * by a leader that is lost.
   */
  public void replayAll(Applier state, long memberId) throws IOException {
    requireExists();
    var replay = new LogReplay(files(), new AppliedMark.Content(LogPosition.START, -1), memberId);
    files().recover(state.applied(), replay::inspect);
    var _ = replay.run(new ApplierGate(state), true);
  }

  /** Opens the files for a copy. The member may be running. */
  public LogCopy openForCopy() throws IOException {
    requireExists();
    return LogCopy.open(files());
  }

  public LogFiles files() {
    return new LogFiles(RatisReplica.directory(directory, clusterId).resolve("current"), true);
  }

  private void requireExists() throws IOException {
    if (!files().exists()) {
      throw new IOException("there is no log in " + directory + ", and the newest writes may be only in the log:"
          + " specify the --wal-dir of this member");
    }
  }
}
