package dev.keelson.orchestrator.client.https;

import dev.keelson.base.time.SystemTime;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets one request open the connection while the others wait. Until it has a connection, the JDK's client opens one for
 * each request, so a restarted server would get a TLS handshake from every informer of every node. Thread-safe.
 */
final class ConnectGate {
  private final Duration turnTimeout;
  private volatile boolean connected;

  // Guarded by this.
  private boolean trying;
  private long triedNanos;
  private long failures;
  private @Nullable IOException failure;

  interface Exchange<T> {
    T run() throws IOException, InterruptedException;
  }

  /** @param turnTimeout the time after which another request may go ahead, because the first may be slow */
  ConnectGate(Duration turnTimeout) {
    this.turnTimeout = turnTimeout;
  }

  <T> T pass(Exchange<T> exchange) throws IOException, InterruptedException {
    boolean hasTurn = !connected && awaitTurn();
    try {
      T response = exchange.run();
      connected = true;
      return response;
    } catch (IOException broken) {
      recordFailure(broken);
      throw broken;
    } finally {
      if (hasTurn) {
        endTurn();
      }
    }
  }

  /** Records that the connection was lost outside a request, for example during a watch. */
  void disconnected() {
    connected = false;
  }

  /** Returns false if another request has connected. Rethrows its failure to connect, which applies here too. */
  private synchronized boolean awaitTurn() throws IOException, InterruptedException {
    long failuresBefore = failures;
    while (!connected) {
      if (failure != null && failures != failuresBefore) {
        throw failure;
      }
      long now = SystemTime.CLOCK.monotonicNanos();
      long left = turnTimeout.toNanos() - (now - triedNanos);
      if (!trying || left <= 0) {
        trying = true;
        triedNanos = now;
        return true;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return false;
  }

  private synchronized void recordFailure(IOException broken) {
    connected = false;
    if (broken instanceof ConnectException || broken instanceof HttpConnectTimeoutException) {
      failure = broken;
      failures++;
    }
  }

  private synchronized void endTurn() {
    trying = false;
    notifyAll();
  }
}
