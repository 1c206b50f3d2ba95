package dev.keelson.etcdctl.http2;

import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The open streams. Their ids must be sent in ascending order (RFC 9113 §5.1.1), so a stream gets its id and is opened
 * under one lock. When the connection has ended, no stream can be opened. Thread-safe.
 */
final class StreamTable {
  private final ReentrantLock lock = new ReentrantLock();
  private final TreeMap<Integer, Mailbox> open = new TreeMap<>();
  private final SharedFrameWriter writer;
  private final SendWindows windows;
  private int next = 1;
  private StreamEvent.@Nullable Lost ended;

  StreamTable(SharedFrameWriter writer, SendWindows windows) {
    this.writer = writer;
    this.windows = windows;
  }

  /** Opens a stream and returns its id. On failure, returns 0 and puts the cause into the mailbox. */
  int open(List<HeaderField> fields, boolean end, Mailbox mailbox) {
    lock.lock();
    try {
      if (ended != null) {
        mailbox.put(new StreamEvent.Lost(ended.reason(), true));
        return 0;
      }
      var stream = next;
      next += 2;
      open.put(stream, mailbox);
      windows.open(stream);
      writer.headers(stream, HeaderEncoder.encode(fields), end);
      return stream;
    } catch (IOException lost) {
      mailbox.put(new StreamEvent.Lost(String.valueOf(lost.getMessage()), true));
      return 0;
    } finally {
      lock.unlock();
    }
  }

  @Nullable Mailbox mailbox(int stream) {
    lock.lock();
    try {
      return open.get(stream);
    } finally {
      lock.unlock();
    }
  }

  /** Whether this stream was ever opened. A frame for any other stream is a protocol error (RFC 9113 §5.1). */
  boolean isKnown(int stream) {
    lock.lock();
    try {
      return stream % 2 == 1 && stream < next;
    } finally {
      lock.unlock();
    }
  }

  void close(int stream) {
    lock.lock();
    try {
      open.remove(stream);
    } finally {
      lock.unlock();
    }
    windows.close(stream);
  }

  boolean isEmpty() {
    lock.lock();
    try {
      return open.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  boolean hasEnded() {
    lock.lock();
    try {
      return ended != null;
    } finally {
      lock.unlock();
    }
  }

  /** Refuses new streams, and fails those above {@code last} as unprocessed (RFC 9113 §6.8). */
  void goAway(int last, String reason) {
    end(reason, last, true);
  }

  /** Fails every stream, because the connection is lost. */
  void failAll(String reason) {
    end(reason, 0, false);
  }

  private void end(String reason, int after, boolean unprocessed) {
    lock.lock();
    try {
      if (ended == null) {
        ended = new StreamEvent.Lost(reason, unprocessed);
      }
      var failed = open.tailMap(after, false);
      failed.forEach((stream, mailbox) -> {
        mailbox.put(new StreamEvent.Lost(reason, unprocessed));
        windows.close(stream);
      });
      failed.clear();
    } finally {
      lock.unlock();
    }
  }
}
