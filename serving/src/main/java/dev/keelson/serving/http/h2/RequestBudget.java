package dev.keelson.serving.http.h2;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of all requests of a server that are not answered yet: heads, bodies and messages, complete or not.
 * Clients are not authenticated at that point, so the limit applies to all of them. Thread-safe.
 *
 * <p>The last quarter is reserved for connections that use little, so others are served even while some fill the rest.
 */
public final class RequestBudget {
  /** The usage up to which a connection may use the reserve. It fits a head, or many typical requests. */
  static final long SMALL_BYTES = 64L << 10;

  private final AtomicLong bytes = new AtomicLong();
  private final long bytesMax;
  private final ReservationQueue large;

  public RequestBudget(long bytesMax) {
    this.bytesMax = bytesMax;
    this.large = new ReservationQueue(Math.min(bytesMax / 2, Http2Limits.ADMITTED_BYTES_MAX));
  }

  /** Returns the queue in which large messages wait for memory. Its reservations do not count in this budget. */
  ReservationQueue large() {
    return large;
  }

  /**
   * Adds {@code more} bytes, or subtracts if negative. They are counted even if the result is false.
   *
   * @param connectionBytes the connection's total, including these bytes
   * @return false if that is too much, and the caller must release them
   */
  public boolean take(long more, long connectionBytes) {
    long all = bytes.addAndGet(more);
    return more <= 0 || all <= (connectionBytes <= SMALL_BYTES ? bytesMax : bytesMax - bytesMax / 4);
  }

  /** Whether memory is so short that idle requests must end. */
  public boolean isLow() {
    return bytes.get() > bytesMax / 2;
  }

  /** Returns the bytes in use, for tests. */
  public long held() {
    return bytes.get();
  }
}
