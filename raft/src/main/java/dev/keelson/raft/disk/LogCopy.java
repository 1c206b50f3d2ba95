package dev.keelson.raft.disk;

import dev.keelson.store.command.LogPosition;
import dev.keelson.store.disk.OpenFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;

/** Copies a log to which a running member may be appending. */
public final class LogCopy implements AutoCloseable {
  private final OpenFiles files;

  private LogCopy(OpenFiles files) {
    this.files = files;
  }

  /** Opens all files of the log, so that the member can rename or purge them during the copy. */
  public static LogCopy open(LogFiles log) throws IOException {
    return new LogCopy(OpenFiles.in(log.directory()));
  }

  /**
   * Writes the copy and checks it.
   *
   * @param state the last entry of the state that goes with the copy
   * @param applied the last entry that the member had applied when the copy began
   */
  public void writeTo(LogFiles target, LogPosition state, LogPosition applied) throws IOException {
    files.copyTo(target.directory());
    for (SegmentFile segment : SegmentFile.in(target.directory())) {
      if (segment.isOpen()) {
        cutUnfinishedEntry(segment);
      }
    }
    long last = Math.max(target.recover(state).next() - 1, state.index());
    if (last < applied.index()) {
      throw new IOException("the log ends with entry %d, but the member has applied entry %d: back up another member"
          .formatted(last, applied.index()));
    }
  }

  /** Truncates an entry that was half written when copied. Unlike damage, such an entry is whole in a second copy. */
  private void cutUnfinishedEntry(SegmentFile copy) throws IOException {
    SegmentScan.Result first = SegmentScan.read(copy, _ -> { });
    if (first.ending() instanceof SegmentScan.Tail.Whole) {
      return;
    }
    files.copy(copy.path());
    SegmentScan.Result second = SegmentScan.read(copy, _ -> { });
    if (second.next() > first.next() && second.ending() instanceof SegmentScan.Tail.Damaged(long offset)) {
      try (FileChannel file = FileChannel.open(copy.path(), StandardOpenOption.WRITE)) {
        file.truncate(offset);
      }
    }
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
