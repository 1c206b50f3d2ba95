package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.h1.syntax.RequestHead;
import dev.keelson.serving.http.h2.HeadSize;
import dev.keelson.serving.http.h2.RequestBudget;
import org.jspecify.annotations.Nullable;

/**
 * Counts the memory that the requests of one HTTP/1.1 connection use, as part of the server's budget. Event loop only.
 */
final class RequestMemory {
  private final RequestBudget budget;
  private long underWay;
  private long counted;

  RequestMemory(RequestBudget budget) {
    this.budget = budget;
  }

  /** Such a request waits for its answer, or for the end of it. */
  void asked(RequestHead head, int bodyBytes) {
    underWay = headBytes(head) + bodyBytes;
  }

  void answered() {
    underWay = 0;
  }

  /**
   * Counts it with what is still arriving. Most requests are answered in the turn that read them, and cost nothing.
   *
   * @return false when that is too much
   */
  boolean count(@Nullable RequestHead begun, long arrivedBytes) {
    return count(underWay + (begun == null ? 0 : headBytes(begun)) + arrivedBytes);
  }

  /** The connection is gone, or is no concern of HTTP any more. */
  void release() {
    underWay = 0;
    var _ = count(0);
  }

  private boolean count(long now) {
    long more = now - counted;
    counted = now;
    return more == 0 || budget.take(more, now);
  }

  private static long headBytes(RequestHead head) {
    return HeadSize.of(head.heldBytes()).served();
  }
}
