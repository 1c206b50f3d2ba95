package dev.keelson.orchestrator.client.https;

import dev.keelson.base.time.SystemTime;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets one request open the connection while the others wait. Until it has a connection, the JDK's client opens one
 * for each request, so a restarted server would get a TLS handshake from every informer of every node. Any thread.
 */
final class ConnectGate {
  private final Duration turn;
  private volatile boolean connected;

  // From here on: guarded by the lock.
  private boolean trying;
  private long triedNanos;
  private long failures;
  private @Nullable IOException failure;

  interface Exchange<T> {
    T run() throws IOException, InterruptedException;
  }

  /** @param turn after which one more request goes ahead, because the first may be a slow one */
  ConnectGate(Duration turn) {
    this.turn = turn;
  }

  <T> T pass(Exchange<T> exchange) throws IOException, InterruptedException {
    boolean tries = !connected && awaitTurn();
    try {
      T response = exchange.run();
      connected = true;
      return response;
    } catch (IOException broken) {
      failed(broken);
      throw broken;
    } finally {
      if (tries) {
        endTurn();
      }
    }
  }

  /** The connection has been lost outside a request, as under a watch. */
  void disconnected() {
    connected = false;
  }

  /** Returns false if another has connected. Shares its failure to connect: this request was never sent either. */
  private synchronized boolean awaitTurn() throws IOException, InterruptedException {
    long failuresBefore = failures;
    while (!connected) {
      if (failure != null && failures != failuresBefore) {
        throw failure;
      }
      long now = SystemTime.CLOCK.monotonicNanos();
      long left = turn.toNanos() - (now - triedNanos);
      if (!trying || left <= 0) {
        trying = true;
        triedNanos = now;
        return true;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return false;
  }

  private synchronized void failed(IOException broken) {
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
