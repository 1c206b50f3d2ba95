package dev.keelson.raft.wire;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The calls to one member that await a response. Only the replica's loop calls it, except for {@link #reserve}. */
final class OpenCalls {
  /** A timeout also closes the connection, unless the call is {@code patient}. */
  record Call(CompletableFuture<byte[]> answer, long deadlineNanos, boolean patient) {}

  private final AtomicInteger count = new AtomicInteger();
  private final Map<Long, Call> calls = new HashMap<>();
  private long next = 1;

  /** Reserves a slot for a call until it is removed or released. Returns false at the limit. */
  boolean reserve() {
    if (count.incrementAndGet() > Limits.CALLS_OPEN_MAX) {
      count.decrementAndGet();
      return false;
    }
    return true;
  }

  /** Frees the slot of a call that will not be sent. */
  void release() {
    count.decrementAndGet();
  }

  /** Returns the id that the answer will have. */
  long add(Call call) {
    long id = next++;
    calls.put(id, call);
    return id;
  }

  @Nullable Call remove(long id) {
    Call call = calls.remove(id);
    if (call != null) {
      count.decrementAndGet();
    }
    return call;
  }

  boolean isEmpty() {
    return calls.isEmpty();
  }

  List<Long> ids() {
    return List.copyOf(calls.keySet());
  }

  /**
   * @param isSending whether the socket still accepts data; calls that would close the connection then wait, because
   * they may not have been sent yet
   */
  Map<Long, Call> overdue(long nowNanos, boolean isSending) {
    Map<Long, Call> overdue = new HashMap<>();
    calls.forEach((id, call) -> {
      if (call.deadlineNanos - nowNanos <= 0 && (call.patient || !isSending)) {
        overdue.put(id, call);
      }
    });
    return overdue;
  }
}
