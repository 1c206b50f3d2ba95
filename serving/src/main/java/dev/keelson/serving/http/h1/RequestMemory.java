package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.h1.syntax.RequestHead;
import dev.keelson.serving.http.h2.HeadSize;
import dev.keelson.serving.http.h2.RequestBudget;
import org.jspecify.annotations.Nullable;

/** Charges the requests of one HTTP/1.1 connection to the server's memory budget. Only its event loop uses it. */
final class RequestMemory {
  private final RequestBudget budget;
  private long inFlightBytes;
  private long chargedBytes;

  RequestMemory(RequestBudget budget) {
    this.budget = budget;
  }

  /** Records the size of a request whose response is pending or being streamed. */
  void dispatched(RequestHead head, int bodyBytes) {
    inFlightBytes = headBytes(head) + bodyBytes;
  }

  void responded() {
    inFlightBytes = 0;
  }

  /**
   * Charges the pending request and the bytes of the next one. Most requests are answered during their read, and cost
   * nothing.
   *
   * @return false if the budget is exceeded
   */
  boolean charge(@Nullable RequestHead begun, long arrivedBytes) {
    return charge(inFlightBytes + (begun == null ? 0 : headBytes(begun)) + arrivedBytes);
  }

  /** Releases everything, after the connection has closed or become a tunnel. */
  void release() {
    inFlightBytes = 0;
    var _ = charge(0);
  }

  private boolean charge(long now) {
    long more = now - chargedBytes;
    chargedBytes = now;
    return more == 0 || budget.take(more, now);
  }

  private static long headBytes(RequestHead head) {
    return HeadSize.of(head.heldBytes()).served();
  }
}
