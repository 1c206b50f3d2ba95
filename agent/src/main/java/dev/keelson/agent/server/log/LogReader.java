package dev.keelson.agent.server.log;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Sends a container's log to a client, and continues while the container runs if the client wants that. */
public final class LogReader implements AutoCloseable {
  /** The maximum delay for a client that follows the log; checking the length of a file costs some microseconds. */
  private static final Duration POLL_PERIOD = Duration.ofMillis(100);

  private static final int CHUNK_BYTES = 32 << 10;

  private final Path path;
  private final LogOptions options;
  private final LogText text;
  private LogFile file;
  /** The stream of the pending text, for a listener that separates streams. */
  private boolean isError;

  public interface Listener {
    /** Sends a chunk, and returns when the client is ready for the next. */
    void take(byte[] chunk) throws InterruptedException;

    /** Waits for the pause; false as soon as the client has disconnected. */
    boolean staysConnected(Duration pause) throws InterruptedException;

    /** Whether the container's standard error goes to {@link #writeError} instead of {@link #take}. */
    default boolean separatesStreams() {
      return false;
    }

    default void writeError(byte[] chunk) throws InterruptedException {
      take(chunk);
    }
  }

  private LogReader(Path path, LogOptions options, LogFile file) {
    this.path = path;
    this.options = options;
    this.text = new LogText(options);
    this.file = file;
  }

  public static LogReader open(Path path, LogOptions options) throws IOException {
    return new LogReader(path, options, LogFile.open(path));
  }

  /** Reads until the log ends. {@code running} returns whether the container still writes. */
  public void read(Listener listener, BooleanSupplier running) throws IOException, InterruptedException {
    if (options.tailLines().isPresent()) {
      file.skipToLast(options.tailLines().getAsLong(), options.follow());
    }
    boolean more = true;
    while (more && !text.isFull()) {
      // Both are checked before reading, so that whatever is written afterwards is read in the next round.
      boolean replaced = options.follow() && file.isReplaced();
      more = options.follow() && (running.getAsBoolean() || replaced);
      if (replaced && !listener.staysConnected(POLL_PERIOD)) { // the runtime may still be writing to the old file
        return;
      }
      copy(listener);
      if (replaced) {
        file.close();
        file = LogFile.open(path);
      } else if (more) {
        more = listener.staysConnected(POLL_PERIOD);
      }
    }
  }

  /** Sends everything that the file has so far. */
  private void copy(Listener listener) throws IOException, InterruptedException {
    for (var next = file.next(); next.isPresent() && !text.isFull(); next = file.next()) {
      if (listener.separatesStreams() && next.get().isError() != isError) {
        flush(listener);
        isError = !isError;
      }
      text.add(next.get());
      if (text.size() >= CHUNK_BYTES) {
        flush(listener);
      }
    }
    flush(listener);
  }

  private void flush(Listener listener) throws InterruptedException {
    if (text.size() == 0) {
      return;
    }
    if (isError) {
      listener.writeError(text.take());
    } else {
      listener.take(text.take());
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
