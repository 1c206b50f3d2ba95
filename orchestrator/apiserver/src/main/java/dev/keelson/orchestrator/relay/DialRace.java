package dev.keelson.orchestrator.relay;

import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;

/**
 * Connects directly, and also through a tunnel if that fails or is slow. The first connection wins. The caller's thread
 * uses an instance once; each attempt runs on a thread of its own.
 */
final class DialRace {
  /** After a restart of this server, a tunnel may open while the direct attempt is still waiting. */
  private static final Duration TUNNEL_CHECK = Duration.ofMillis(250);

  private final CompletableFuture<Winner> winner = new CompletableFuture<>();
  private final List<Thread> threads = new ArrayList<>();

  /** A connection attempt. It must time out by itself, and stop when its thread is interrupted. */
  @FunctionalInterface
  interface Attempt {
    Socket connect() throws IOException;
  }

  record Winner(Socket socket, boolean tunneled) {}

  /** An unchecked exception of either attempt, such as the refusal of an address, ends the race. */
  Winner run(Attempt direct, Duration headStart, BooleanSupplier hasTunnel, Attempt tunneled) throws IOException {
    try {
      var failure = start(direct, false);
      boolean ended = threads.getFirst().join(headStart);
      while (!ended && !hasTunnel.getAsBoolean()) {
        ended = threads.getFirst().join(TUNNEL_CHECK);
      }
      if (!winner.isDone() && hasTunnel.getAsBoolean()) {
        failure = failure.thenCombine(start(tunneled, true), DialRace::moreUseful);
      }
      var _ = failure.thenAccept(winner::completeExceptionally);
      return winner.get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      winner.cancel(false);
      if (!winner.isCompletedExceptionally()) {
        winner.join().socket().close();
      }
      throw new IOException("interrupted", interrupted);
    } finally {
      threads.forEach(Thread::interrupt);
    }
  }

  /** The result completes only if the attempt fails. */
  private CompletableFuture<IOException> start(Attempt attempt, boolean tunneled) {
    var failure = new CompletableFuture<IOException>();
    threads.add(Threads.start("dial", () -> {
      try {
        var socket = attempt.connect();
        if (!winner.complete(new Winner(socket, tunneled))) {
          socket.close();
        }
      } catch (IOException failed) {
        failure.complete(failed);
      } catch (RuntimeException | Error unchecked) {
        winner.completeExceptionally(unchecked);
      }
    }));
    return failure;
  }

  /** Prefers the direct error, which users know, unless the tunnel reached the agent and its certificate is bad. */
  private static IOException moreUseful(IOException direct, IOException tunneled) {
    return tunneled.getCause() instanceof CertificateException ? tunneled : direct;
  }
}
