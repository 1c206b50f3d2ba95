package dev.keelson.serving.http;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/** A response that is sent as fast as its client reads. The request's thread writes to it, and blocks. */
public final class BlockingResponseStream {
  /** One chunk is in flight while the next one is produced. */
  private static final int CHUNKS_UNSENT_MAX = 1;

  /** More permits than can be used, so that a thread that waits for a disconnected client continues. */
  private static final int UNLIMITED_PERMITS = 1 << 20;

  private final ResponseStream stream;
  private final Semaphore permits = new Semaphore(CHUNKS_UNSENT_MAX);
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong sentBefore = new AtomicLong();

  public BlockingResponseStream(ResponseStream stream) {
    this.stream = stream;
    stream.onDisconnect(() -> permits.release(UNLIMITED_PERMITS));
  }

  /** Returns when the client can receive the next chunk, or immediately if it has disconnected. */
  public void write(byte[] chunk) throws InterruptedException {
    stream.write(chunk, () -> {
      sent.incrementAndGet();
      permits.release();
    });
    permits.acquire();
  }

  public void end() {
    stream.end();
  }

  /** Aborts the response, so that the client sees that it is incomplete. */
  public void abort() {
    stream.abort();
  }

  /** Aborts the response if the client has read nothing since the previous call. Thread-safe. */
  public void abortIfStalled() {
    long now = sent.get();
    if (sentBefore.getAndSet(now) == now) {
      stream.abort();
    }
  }

  public void onDisconnect(Runnable disconnected) {
    stream.onDisconnect(() -> {
      permits.release(UNLIMITED_PERMITS); // the stream only notifies the last registered task
      disconnected.run();
    });
  }
}
