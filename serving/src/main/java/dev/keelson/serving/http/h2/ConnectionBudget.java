package dev.keelson.serving.http.h2;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the memory of all streams of one connection, so that the limit also holds for many streams: unread responses
 * and incomplete messages.
 *
 * <p>Outboxes are counted on any thread; the rest belongs to the event loop.
 */
public final class ConnectionBudget {
  /** Added to the count of a closed connection, whose streams may still report from other threads. */
  private static final long CLOSED = Long.MIN_VALUE / 2;

  private final AtomicLong outboxBytes = new AtomicLong();
  private final ReservationQueue.Share largeRequests = new ReservationQueue.Share();
  private final Queue<Runnable> waiting = new ArrayDeque<>(0);
  private long unreadResponseBytes;
  private final RequestBudget requestBudget;
  private final OutboxBudget outboxBudget;
  private final Runnable onIncomplete;
  private long unfinishedBytes;
  private boolean resuming;
  private boolean closed;

  /** The callback runs when the connection gets its first incomplete request, and possibly for later ones. */
  ConnectionBudget(RequestBudget requestBudget, OutboxBudget outboxBudget, Runnable onIncomplete) {
    this.outboxBudget = outboxBudget;
    this.requestBudget = requestBudget;
    this.onIncomplete = onIncomplete;
  }

  /** Adds to the unsent bytes of the connection's streams, or subtracts if negative. Thread-safe. */
  public void addUnsent(long moreBytes) {
    if (outboxBytes.getAndAdd(moreBytes) > CLOSED / 2) {
      outboxBudget.add(moreBytes);
    }
  }

  /** Whether a stream with this many unsent bytes may send more. Every stream is guaranteed a small share. */
  public boolean isWritable(long ownBytes) {
    return ownBytes < Http2Limits.STREAM_OUTBOX_SHARE_BYTES
        || (outboxBytes.get() < Http2Limits.CONNECTION_OUTBOX_BYTES_MAX && outboxBudget.hasRoom());
  }

  /** Whether sending this many bytes makes {@link #isWritable} true for a stream again. */
  public static boolean regainsShare(long ownBytesBefore, long fewer) {
    return ownBytesBefore >= Http2Limits.STREAM_OUTBOX_SHARE_BYTES
        && ownBytesBefore - fewer < Http2Limits.STREAM_OUTBOX_SHARE_BYTES;
  }

  /** Runs {@code step}, which starts a request, once the client has read enough of the earlier responses. */
  public void whenResponsesAreRead(Runnable step) {
    if (responsesAreRead()) {
      step.run();
    } else {
      waiting.add(step);
    }
  }

  /** Counts a response that the client has not read yet. */
  public void addUnreadResponse(long bytes) {
    unreadResponseBytes += bytes;
  }

  /** Stops counting a response. Must be called when it has been sent or dropped. */
  public void removeUnreadResponse(long bytes) {
    unreadResponseBytes -= bytes;
    if (resuming) {
      return; // a request started by the loop below has completed synchronously
    }
    resuming = true;
    while (!waiting.isEmpty() && responsesAreRead()) {
      waiting.remove().run();
    }
    resuming = false;
  }

  /** Adds to the bytes of incomplete requests, or subtracts if negative. Returns false if a limit is exceeded. */
  public boolean addUnfinished(long moreBytes) {
    if (closed) {
      return true;
    }
    if (unfinishedBytes == 0 && moreBytes > 0) {
      onIncomplete.run();
    }
    unfinishedBytes += moreBytes;
    boolean granted = requestBudget.take(moreBytes, unfinishedBytes);
    return granted && unfinishedBytes <= Http2Limits.CONNECTION_UNFINISHED_BYTES_MAX;
  }

  /**
   * Requests memory for a large message from the queue that all connections share.
   *
   * @param onGranted runs on any thread when the memory is granted, unless it is granted at once
   */
  public ReservationQueue.Reservation reserve(long bytes, Runnable onGranted) {
    onIncomplete.run();
    return requestBudget.large().reserve(largeRequests, bytes, onGranted);
  }

  /** Whether any request is waiting for a memory reservation. */
  public boolean isMemoryContended() {
    return requestBudget.large().isFull();
  }

  boolean hasUnfinished() {
    return unfinishedBytes > 0 || requestBudget.large().isUsedBy(largeRequests);
  }

  /** Returns everything to the server's budgets after the connection has closed. */
  void close() {
    if (!closed) {
      outboxBudget.add(-outboxBytes.getAndAdd(CLOSED));
    }
    requestBudget.take(-unfinishedBytes, 0);
    unfinishedBytes = 0;
    closed = true;
  }

  private boolean responsesAreRead() {
    return unreadResponseBytes < Http2Limits.CONNECTION_RESPONSE_BYTES_MAX;
  }
}
