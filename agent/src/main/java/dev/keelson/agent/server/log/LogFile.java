package dev.keelson.agent.server.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A log file that is read from the beginning while it may still grow. It can still be read after it was renamed. */
final class LogFile implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 << 10;

  private final Path path;
  private final FileChannel channel;
  private final @Nullable Object key;
  private byte[] bytes = new byte[BUFFER_BYTES];
  private int from;
  private int to;
  /** The position in the file at which reading stops. */
  private long end = Long.MAX_VALUE;

  private LogFile(Path path, FileChannel channel, @Nullable Object key) {
    this.path = path;
    this.channel = channel;
    this.key = key;
  }

  static LogFile open(Path path) throws IOException {
    while (true) {
      var key = key(path);
      var channel = FileChannel.open(path);
      if (Objects.equals(key, key(path))) {
        return new LogFile(path, channel, key);
      }
      channel.close(); // it was rotated in between, so the channel may be of either file
    }
  }

  private static @Nullable Object key(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  /** Whether the path now refers to a newer file. */
  boolean isReplaced() throws IOException {
    try {
      return !Objects.equals(key, key(path));
    } catch (NoSuchFileException rotating) {
      return false; // the runtime writes to this one until it has created another
    }
  }

  /** Skips everything but the last lines. Unless {@code follow} is set, reading stops at the current end. */
  void skipToLast(long lines, boolean follow) throws IOException {
    long size = channel.size();
    channel.position(new LastLines(channel).startOfLast(lines, size));
    end = follow ? Long.MAX_VALUE : size;
  }

  /** Returns the next complete line; empty if there is none yet. */
  Optional<LogRecord> next() throws IOException {
    int at = from;
    while (true) {
      for (; at < to; at++) {
        if (bytes[at] == '\n') {
          var found = LogRecord.of(bytes, from, at);
          from = at + 1;
          if (found.isPresent()) {
            return found;
          }
        }
      }
      at -= from;
      if (!fill()) {
        return Optional.empty();
      }
    }
  }

  /** Moves the unread bytes to the front of the buffer, and reads more. */
  private boolean fill() throws IOException {
    if (from == 0 && to == bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * bytes.length);
    }
    System.arraycopy(bytes, from, bytes, 0, to - from);
    to -= from;
    from = 0;
    int wanted = Math.clamp(end - channel.position(), 0, bytes.length - to);
    int read = channel.read(ByteBuffer.wrap(bytes, to, wanted));
    to += Math.max(read, 0);
    return read > 0;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
