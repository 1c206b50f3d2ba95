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

  private final Semaphore permits = new Semaphore(Limits.REQUESTS_MAX);

  /** Waits a limited time for running requests, so that they do not conflict with the next leader's. */
  @Override
  public void close() {
    try {
      if (!permits.tryAcquire(Limits.REQUESTS_MAX, Limits.SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("Timed out waiting for requests to the API server; some pod bindings may still complete");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs the requests in order until one fails, and returns whether all succeeded. */
  static boolean runAll(List<Runnable> requests) {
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
    permits.acquire();
    Threads.start("scheduler request", () -> {
      try {
        request.run();
      } catch (Refusal | Unreachable failure) {
        LOG.debug("Scheduler request failed: {}", failure.getMessage());
      } finally {
        permits.release();
      }
    });
  }
}
