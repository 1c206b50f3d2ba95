package dev.keelson.serving.http.connection;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Limits the total memory of unread responses by closing the connections that have stalled longest. Thread-safe. */
public final class SlowReaders {
  private final long bytesMax;
  /** The last known unsent bytes of each connection. Entries are refreshed when memory is needed. */
  private final Map<UnsentData, Long> waiting = new HashMap<>();
  private long bytes;

  public SlowReaders(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Updates a connection's count after a flush has left unsent bytes, and closes connections if necessary. */
  void update(UnsentData connection) {
    List<UnsentData> toClose;
    synchronized (this) {
      refresh(connection);
      toClose = bytes <= bytesMax ? List.of() : freeMemory();
    }
    toClose.forEach(UnsentData::forceClose);
  }

  private void refresh(UnsentData connection) {
    forget(connection);
    long now = connection.waitingBytes();
    if (now > 0) {
      waiting.put(connection, now);
      bytes += now;
    }
  }

  private List<UnsentData> freeMemory() {
    List.copyOf(waiting.keySet()).forEach(this::refresh);
    if (bytes <= bytesMax) {
      return List.of();
    }
    var now = new ArrayList<>(waiting.keySet());
    var read = new HashMap<UnsentData, Long>();
    now.forEach(connection -> read.put(connection, connection.lastReadNanos())); // it changes during sorting
    now.sort((one, other) -> Long.signum(read.getOrDefault(one, 0L) - read.getOrDefault(other, 0L)));
    now.removeLast(); // a single client may request a response of any size
    var toClose = new ArrayList<UnsentData>();
    for (var connection : now) {
      if (bytes > bytesMax) {
        forget(connection);
        toClose.add(connection);
      }
    }
    return toClose;
  }

  synchronized void remove(UnsentData connection) {
    forget(connection);
  }

  private void forget(UnsentData connection) {
    Long before = waiting.remove(connection);
    bytes -= before == null ? 0 : before;
  }

  /** Whether so much data waits that each response should have only one chunk in flight. */
  public synchronized boolean isUnderPressure() {
    return bytes > bytesMax / 2;
  }
}
