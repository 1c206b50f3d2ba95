package dev.keelson.api.etcd.offline;

import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.raft.disk.AppliedMark;
import dev.keelson.raft.ratis.OfflineLog;
import dev.keelson.store.Store;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.disk.StoreDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads the state of a member in another process, through a temporary copy of its files. The member may run or be
 * stopped, and needs no majority.
 *
 * @param log the member's {@code --wal-dir}
 */
public record MemberCopy(Path dataDirectory, Optional<Path> log) {
  /** The applied mark of a running member is unreadable only for the nanoseconds in which it is written. */
  private static final int MARK_TRIES_MAX = 100;

  /** Returns the disk space that {@link #open} needs. */
  public long bytes() {
    var member = DataDirectory.unlocked(dataDirectory);
    return bytes(member.store().toFile()) + bytes(log.orElse(member.log()).toFile());
  }

  /** Unlike a walk, this ignores files that are deleted meanwhile. */
  private static long bytes(File file) {
    var children = file.listFiles();
    long sum = file.length();
    for (var child : children == null ? new File[0] : children) {
      sum += bytes(child);
    }
    return sum;
  }

  /**
   * Returns a state with all that the member applied before the call. Replaces {@code scratch}; closing the result
   * deletes it.
   */
  public StoreState open(Path scratch) throws IOException {
    StoreDirectory.delete(scratch);
    try {
      var member = DataDirectory.unlocked(dataDirectory);
      var applied = applied(member);
      new DataDirectoryCopy(scratch, Optional.empty()).copyFrom(dataDirectory, log);
      return replay(StoppedMember.identity(member), scratch, applied);
    } catch (DirectoryException | IOException | RuntimeException failed) {
      StoreDirectory.delete(scratch);
      throw new IOException("cannot copy the store in " + dataDirectory + ": " + failed.getMessage(), failed);
    }
  }

  private static StoreState replay(Identity member, Path scratch, LogPosition applied)
      throws IOException, DirectoryException {
    var copy = DataDirectory.unlocked(scratch);
    Store store = StoppedMember.open(copy);
    try {
      // As if the member had stopped at the mark: later entries may not be committed, and are not wanted.
      new OfflineLog(copy.log(), StoppedMember.identity(copy).clusterId())
          .replay(store, member.memberId(), new AppliedMark.Content(applied, Long.MAX_VALUE));
      return new StoreState(store.view(), member.clusterId(), member.memberId(), () -> {
        store.close();
        StoreDirectory.delete(scratch);
      });
    } catch (IOException | DirectoryException | RuntimeException failed) {
      store.close();
      throw failed;
    }
  }

  private static LogPosition applied(DataDirectory member) throws IOException {
    for (int tries = 0; tries < MARK_TRIES_MAX && Files.exists(member.appliedMark()); tries++) {
      var applied = AppliedMark.read(member.appliedMark()).applied();
      if (!applied.equals(LogPosition.START)) {
        return applied;
      }
    }
    throw new IOException("it does not record which of its log entries are committed; start the server once, or take"
        + " the backup on another");
  }
}
