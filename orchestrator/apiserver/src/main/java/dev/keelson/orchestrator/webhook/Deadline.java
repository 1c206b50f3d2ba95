package dev.keelson.orchestrator.webhook;

import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a call on a new thread, with a timeout for the whole call. Socket timeouts restart with every byte, so a slow
 * webhook could otherwise block a write forever.
 */
final class Deadline {
  private Deadline() {}

  /** A call that may block on the network. */
  @FunctionalInterface
  interface Call<T> {
    T run() throws IOException, GeneralSecurityException, CallFailed;
  }

  static <T> T within(Duration timeout, Call<T> call)
      throws IOException, GeneralSecurityException, CallFailed, TimeoutException {
    var task = new FutureTask<>(call::run);
    var thread = Threads.start("webhook", task);
    try {
      return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      throw rethrowCause(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new CallFailed("failed to call webhook: the API server is shutting down");
    } finally {
      // A virtual thread that is interrupted while it waits for a socket closes it.
      thread.interrupt();
    }
  }

  private static RuntimeException rethrowCause(ExecutionException failed)
      throws IOException, GeneralSecurityException, CallFailed {
    switch (failed.getCause()) {
      case IOException broken -> throw broken;
      case GeneralSecurityException untrusted -> throw untrusted;
      case CallFailed refused -> throw refused;
      case RuntimeException unexpected -> throw unexpected;
      case Error fatal -> throw fatal;
      case null, default -> throw new IllegalStateException(failed);
    }
  }
}
