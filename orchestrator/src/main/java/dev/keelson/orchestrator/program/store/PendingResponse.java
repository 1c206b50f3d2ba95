package dev.keelson.orchestrator.program.store;

import dev.keelson.api.etcd.browse.Responder;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.serving.http.ResponseStream;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Blocks a request's thread until the member's response begins, so that the timeout, flow control and the audit event
 * cover that time. A watch continues without the thread, so it has no timeout and holds no seat.
 */
final class PendingResponse implements Responder {
  private final ApiCall call;
  private final BlockingQueue<Runnable> lastStep = new ArrayBlockingQueue<>(1);

  PendingResponse(ApiCall call) {
    this.call = call;
  }

  /** Hands the response to the request's thread, because audit sinks and compression may block. */
  @Override
  public void respond(int status, String contentType, byte[] body) {
    lastStep.add(() -> call.replyBytes(status, contentType, body));
  }

  @Override
  public ResponseStream begin(int status, String contentType) {
    try {
      return call.begin(status, contentType);
    } catch (IllegalStateException _) { // the request has timed out
      return new Disconnected();
    } finally {
      lastStep.add(() -> {});
    }
  }

  /** Blocks the request's thread until the response begins, and sends it if it is complete. */
  void await() {
    try {
      lastStep.take().run();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw Refusals.unavailable("the request was canceled before the store responded");
    }
  }

  /** Makes the member end its watch or close its cursor. */
  private static final class Disconnected implements ResponseStream {
    @Override
    public void write(byte[] chunk, Runnable sent) {}

    @Override
    public void end() {}

    @Override
    public void abort() {}

    @Override
    public void onDisconnect(Runnable disconnected) {
      Threads.start("store-disconnect", disconnected);
    }
  }
}
