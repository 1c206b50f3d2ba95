package dev.keelson.agent.volume.files;

import dev.keelson.base.worker.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Makes system calls on file systems whose server may not respond. Such a call cannot be interrupted, and on a virtual
 * thread it would block one of the few carrier threads, and with them the agent. Thread-safe.
 */
public final class RemoteCalls {
  private final Duration timeout;

  /** Volumes with a call that is overdue. They get no further thread until it returns. */
  private final Set<Path> blocked = ConcurrentHashMap.newKeySet();

  @FunctionalInterface
  public interface Call<T> {
    T run() throws IOException;
  }

  public RemoteCalls(Duration timeout) {
    this.timeout = timeout;
  }

  /** Runs the call on a platform thread, and throws what it throws. A result that comes too late is closed. */
  public <T> T call(Path volume, Call<T> call) throws IOException {
    if (blocked.contains(volume)) {
      throw noResponse();
    }
    var result = new CompletableFuture<T>();
    Threads.startPlatform("remote volume", () -> {
      try {
        result.complete(call.run());
      } catch (IOException | RuntimeException failed) {
        result.completeExceptionally(failed);
      }
    });
    try {
      return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
    } catch (TimeoutException overdue) {
      abandon(volume, result);
      throw noResponse();
    } catch (InterruptedException interrupted) {
      abandon(volume, result);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for " + volume);
    }
  }

  private void abandon(Path volume, CompletableFuture<?> result) {
    blocked.add(volume);
    var _ = result.thenAccept(RemoteCalls::discard).whenComplete((_, _) -> blocked.remove(volume));
  }

  private static void discard(Object result) {
    if (result instanceof Closeable open) {
      try {
        open.close();
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  private IOException noResponse() {
    return new IOException("the volume's server has not responded for " + timeout.toSeconds() + " s");
  }
}
