package dev.keelson.etcdctl.http2;

import dev.keelson.etcdctl.time.Deadline;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The queue from the connection's reader to the user of a stream. Thread-safe. */
final class Mailbox {
  private final BlockingQueue<StreamEvent> arrivals;

  Mailbox(int itemsMax) {
    arrivals = new LinkedBlockingQueue<>(itemsMax);
  }

  /** Returns false if the queue is full. */
  boolean put(StreamEvent arrival) {
    return arrivals.offer(arrival);
  }

  /** Returns the next item, or null after the deadline. An interrupted thread still gets items that are queued. */
  @Nullable StreamEvent take(Deadline deadline) throws InterruptedException {
    var arrived = arrivals.poll();
    return arrived != null ? arrived : arrivals.poll(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
  }
}
