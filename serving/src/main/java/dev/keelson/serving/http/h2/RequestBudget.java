package dev.keelson.serving.http.h2;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of all requests of a server that are not answered yet: heads, bodies and messages, complete or not.
 * Clients are not authenticated by then, so it protects the server from anybody. Any thread.
 *
 * <p>The last quarter is reserved for connections that use little, so others are served even while some fill the rest.
 */
public final class RequestBudget {
  /** A head, or many times the usual request. */
  static final long SMALL_BYTES = 64L << 10;

  private final AtomicLong bytes = new AtomicLong();
  private final long bytesMax;
  private final ReservationQueue large;

  public RequestBudget(long bytesMax) {
    this.bytesMax = bytesMax;
    this.large = new ReservationQueue(Math.min(bytesMax / 2, Http2Limits.ADMITTED_BYTES_MAX));
  }

  /** For messages that are large: they wait for memory, and do not count here once they have it. */
  ReservationQueue large() {
    return large;
  }

  /**
   * Adds {@code more} bytes, or subtracts them; they count in any case.
   *
   * @param own what the connection uses including them
   * @return false if that is too much, and the caller must release them
   */
  public boolean take(long more, long own) {
    long all = bytes.addAndGet(more);
    return more <= 0 || all <= (own <= SMALL_BYTES ? bytesMax : bytesMax - bytesMax / 4);
  }

  /** Whether memory is so short that idle requests must end. */
  public boolean isScarce() {
    return bytes.get() > bytesMax / 2;
  }

  /** For tests and the curious. */
  public long held() {
    return bytes.get();
  }
}
