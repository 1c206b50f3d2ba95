package dev.keelson.etcdctl.http2;

import dev.keelson.etcdctl.time.Deadline;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Sends pings to check the connection (RFC 9113 §6.7), one at a time, from the thread "keep-alive". */
final class Pings {
  private static final byte[] PAYLOAD = {'k', 'e', 'e', 'l', 's', 'o', 'n', '?'};

  private final SharedFrameWriter writer;
  private final BlockingQueue<Boolean> acks = new ArrayBlockingQueue<>(1);

  Pings(SharedFrameWriter writer) {
    this.writer = writer;
  }

  boolean ping(Deadline deadline) throws InterruptedException {
    acks.clear();
    try {
      writer.write(Frame.PING, 0, 0, PAYLOAD);
    } catch (IOException lost) {
      return false;
    }
    return acks.poll(deadline.nanosLeft(), TimeUnit.NANOSECONDS) != null;
  }

  /** The reader thread calls this for a ping's ACK. */
  void onAck() {
    acks.offer(true);
  }
}
