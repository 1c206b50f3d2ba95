package dev.keelson.etcdctl.http2;

import dev.keelson.etcdctl.time.Deadline;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The queue from the connection's reader to the user of a stream. */
final class Mailbox {
  private final BlockingQueue<Arrival> arrivals;

  Mailbox(int itemsMax) {
    arrivals = new LinkedBlockingQueue<>(itemsMax);
  }

  /** False when the peer sends more things than the window has bytes to explain. */
  boolean put(Arrival arrival) {
    return arrivals.offer(arrival);
  }

  /** Nothing when time has run out. An interrupt ends only waiting, and does not hide what has arrived. */
  @Nullable Arrival take(Deadline deadline) throws InterruptedException {
    var arrived = arrivals.poll();
    return arrived != null ? arrived : arrivals.poll(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
  }
}
