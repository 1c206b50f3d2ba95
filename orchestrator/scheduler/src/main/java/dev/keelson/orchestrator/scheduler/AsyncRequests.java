package dev.keelson.orchestrator.scheduler;

import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Refusal;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends API requests that the scheduling thread does not wait for, each on a virtual thread. Limits their number. */
final class AsyncRequests implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AsyncRequests.class);

  private final Semaphore places = new Semaphore(Limits.REQUESTS_MAX);

  /** Waits a limited time for running requests, so that they do not conflict with the next leader's. */
  @Override
  public void close() {
    try {
      if (!places.tryAcquire(Limits.REQUESTS_MAX, Limits.SHUTDOWN_WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("Timed out waiting for requests to the API server; some pod bindings may still complete");
      }
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs the requests in order until one fails, and returns whether all succeeded. */
  static boolean succeed(List<Runnable> requests) {
    try {
      requests.forEach(Runnable::run);
      return true;
    } catch (Refusal | Unreachable failed) {
      LOG.debug("Scheduler request failed: {}", failed.getMessage());
      return false;
    }
  }

  /** Starts a request, and blocks only while too many are running. */
  void send(Runnable request) throws InterruptedException {
    places.acquire();
    Threads.start("scheduler request", () -> {
      try {
        request.run();
      } catch (Refusal | Unreachable lost) {
        LOG.debug("Scheduler request failed: {}", lost.getMessage());
      } finally {
        places.release();
      }
    });
  }
}
