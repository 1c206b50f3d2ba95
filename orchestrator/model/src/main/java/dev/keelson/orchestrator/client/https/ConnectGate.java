package dev.keelson.orchestrator.client.https;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets one request open the connection while the others wait. Until it has a connection, the JDK's client opens one
 * for each request, so a restarted server would get a TLS handshake from every informer of every node. Any thread.
 */
final class ConnectGate {
  private final Duration waitMax;
  /** Completes with the failure to connect, if there is one. */
  private final AtomicReference<@Nullable CompletableFuture<Optional<IOException>>> attempt = new AtomicReference<>();
  private volatile boolean connected;

  interface Exchange<T> {
    T run() throws IOException, InterruptedException;
  }

  /** @param waitMax after which the others go ahead, because the first request may be a slow one */
  ConnectGate(Duration waitMax) {
    this.waitMax = waitMax;
  }

  <T> T pass(Exchange<T> exchange) throws IOException, InterruptedException {
    if (connected) {
      return run(exchange);
    }
    var own = new CompletableFuture<Optional<IOException>>();
    var other = attempt.compareAndExchange(null, own);
    if (other != null) {
      await(other);
      return run(exchange);
    }
    Optional<IOException> failure = Optional.empty();
    try {
      return run(exchange);
    } catch (ConnectException | HttpConnectTimeoutException unreachable) {
      failure = Optional.of(unreachable);
      throw unreachable;
    } finally {
      attempt.set(null);
      own.complete(failure);
    }
  }

  /** The connection has been lost outside a request, as under a watch. */
  void disconnected() {
    connected = false;
  }

  private <T> T run(Exchange<T> exchange) throws IOException, InterruptedException {
    try {
      T response = exchange.run();
      connected = true;
      return response;
    } catch (IOException failed) {
      disconnected();
      throw failed;
    }
  }

  /** Shares a failure to connect, which also tells the caller that its own request was never sent. */
  private void await(CompletableFuture<Optional<IOException>> other) throws IOException, InterruptedException {
    try {
      var failure = other.get(waitMax.toNanos(), TimeUnit.NANOSECONDS);
      if (failure.isPresent()) {
        throw failure.get();
      }
    } catch (TimeoutException | ExecutionException _) {
      // This request opens a connection of its own, if there still is none.
    }
  }
}
