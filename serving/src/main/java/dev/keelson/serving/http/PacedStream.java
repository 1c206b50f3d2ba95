package dev.keelson.serving.http;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/** A response that is sent as fast as its client reads. The request's thread writes to it, and blocks. */
public final class PacedStream {
  /** One chunk is in flight while the next one is produced. */
  private static final int PIECES_UNSENT_MAX = 1;

  /** More permits than can be used, so that a thread that waits for a disconnected client continues. */
  private static final int FREE = 1 << 20;

  private final AnswerStream stream;
  private final Semaphore permits = new Semaphore(PIECES_UNSENT_MAX);
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong sentBefore = new AtomicLong();

  public PacedStream(AnswerStream stream) {
    this.stream = stream;
    stream.onDisconnect(() -> permits.release(FREE));
  }

  /** Returns when the client can receive the next chunk, or immediately if it has disconnected. */
  public void write(byte[] piece) throws InterruptedException {
    stream.write(piece, () -> {
      sent.incrementAndGet();
      permits.release();
    });
    permits.acquire();
  }

  public void end() {
    stream.end();
  }

  /** Aborts the response, so that the client sees that it is incomplete. */
  public void breakOff() {
    stream.breakOff();
  }

  /** Aborts the response if the client has read nothing since the previous call. Thread-safe. */
  public void hurry() {
    long now = sent.get();
    if (sentBefore.getAndSet(now) == now) {
      stream.breakOff();
    }
  }

  public void onDisconnect(Runnable disconnected) {
    stream.onDisconnect(() -> {
      permits.release(FREE); // the stream only notifies the last registered task
      disconnected.run();
    });
  }
}
