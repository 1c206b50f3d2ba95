package dev.keelson.api.etcd.backup;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * A cursor over one sorted run of a {@link RevisionSorter}, used on the sorter's thread. It holds only a small
 * read-ahead buffer, because there can be thousands of runs.
 */
final class SortedRun {
  /** Revision and length of a message. */
  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

  private final FileChannel file;
  private final long end;
  private final ByteBuffer ahead;
  private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
  private long position;
  private long revision;
  private int messageBytes;

  private SortedRun(FileChannel file, long start, long end, int aheadBytes) {
    this.file = file;
    this.position = start;
    this.end = end;
    this.ahead = ByteBuffer.allocate(aheadBytes).limit(0);
  }

  /** Opens it at the first entry; a run is never empty. */
  static SortedRun open(FileChannel file, long start, long end, int aheadBytes) throws IOException {
    var run = new SortedRun(file, start, end, aheadBytes);
    run.advance();
    return run;
  }

  /** Moves to the next entry, or returns false at the end. The current message must have been taken. */
  boolean advance() throws IOException {
    if (position == end && !ahead.hasRemaining()) {
      return false;
    }
    fill(header.clear());
    revision = header.getLong(0);
    messageBytes = header.getInt(Long.BYTES);
    return true;
  }

  long revision() {
    return revision;
  }

  /** Reads the current entry's message. Must be called once per entry. */
  byte[] takeMessage() throws IOException {
    var message = new byte[messageBytes];
    fill(ByteBuffer.wrap(message));
    return message;
  }

  private void fill(ByteBuffer target) throws IOException {
    while (target.hasRemaining()) {
      if (ahead.hasRemaining()) {
        int bytes = Math.min(ahead.remaining(), target.remaining());
        target.put(target.position(), ahead, ahead.position(), bytes);
        target.position(target.position() + bytes);
        ahead.position(ahead.position() + bytes);
      } else if (target.remaining() >= ahead.capacity()) {
        read(target);
      } else {
        read(ahead.clear().limit((int) Math.min(ahead.capacity(), end - position)));
        ahead.flip();
      }
    }
  }

  private void read(ByteBuffer target) throws IOException {
    int bytes = file.read(target, position);
    if (bytes <= 0) {
      throw new EOFException("a temporary sort file ends at " + position + " instead of " + end);
    }
    position += bytes;
  }
}
