package dev.keelson.raft.disk;

import dev.keelson.base.file.FileSync;
import dev.keelson.store.command.LogPosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A small file beside the state that names the last applied entry. The log does not record which entries are committed,
 * and the state is flushed rarely, so without this file a restarted member could apply nothing until it has a leader.
 *
 * <p>The file is mapped into memory, so an update needs no system call and survives a kill. After a power cut it can
 * name an older entry, which is still a committed one. Not thread-safe: entries are recorded under the lock of the
 * {@code ApplierGate}, and the stop after the last of them.
 */
public final class AppliedMark {
  private static final long RUNNING = -1;
  private static final int TERM_AT = 0;
  private static final int INDEX_AT = 8;
  private static final int LOG_END_AT = 16;
  private static final int CHECKSUM_AT = 24;
  private static final int BYTES = 32;
  private static final long CHECKSUM_FACTOR = 0x9e37_79b9_7f4a_7c15L;

  private final MappedByteBuffer bytes;

  /**
   * The content of the file.
   *
   * @param logEndAtStop the last index of the log when the member was stopped cleanly; negative otherwise
   */
  public record Content(LogPosition applied, long logEndAtStop) {
    /** Earlier releases have no such file. */
    static final Content UNKNOWN = new Content(LogPosition.START, RUNNING);

    public boolean stoppedCleanly() {
      return logEndAtStop >= 0;
    }
  }

  private AppliedMark(MappedByteBuffer bytes) {
    this.bytes = bytes;
  }

  /** Returns the file's path next to the checkpoint directory, which is on the state's disk, not the log's. */
  public static Path pathNextTo(Path checkpoints) {
    return checkpoints.resolveSibling("applied");
  }

  /** Reads the file. If it is missing or half-written, no entry counts as applied. */
  public static Content read(Path file) throws IOException {
    ByteBuffer row = ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
    if (row.limit() != BYTES) {
      return Content.UNKNOWN;
    }
    var content = new Content(new LogPosition(row.getLong(TERM_AT), row.getLong(INDEX_AT)), row.getLong(LOG_END_AT));
    return row.getLong(CHECKSUM_AT) == checksum(content.applied(), content.logEndAtStop()) ? content : Content.UNKNOWN;
  }

  /** Records on disk that the member runs, and has applied at least that entry. */
  public static AppliedMark open(Path file, LogPosition applied) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer first = ByteBuffer.allocate(BYTES);
      write(first, applied, RUNNING);
      channel.write(first); // allocates the block, so that a full disk is an IOException and not a SIGBUS
      channel.truncate(BYTES).force(true);
      FileSync.sync(file.toAbsolutePath().resolveSibling(""));
      return new AppliedMark(channel.map(MapMode.READ_WRITE, 0, BYTES));
    }
  }

  public void applied(LogPosition at) {
    write(bytes, at, RUNNING);
  }

  /** Records that no entry after {@code at} was applied, although the log goes on to {@code logEnd}. */
  public void stopped(LogPosition at, long logEnd) {
    write(bytes, at, logEnd);
  }

  private static void write(ByteBuffer to, LogPosition at, long logEnd) {
    to.putLong(TERM_AT, at.term()).putLong(INDEX_AT, at.index()).putLong(LOG_END_AT, logEnd)
        .putLong(CHECKSUM_AT, checksum(at, logEnd));
  }

  private static long checksum(LogPosition at, long logEnd) {
    return (((at.term() + 1) * CHECKSUM_FACTOR + at.index()) * CHECKSUM_FACTOR + logEnd) * CHECKSUM_FACTOR;
  }
}
