package dev.keelson.bench.peer;

import dev.keelson.base.time.Time;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/** Waits until every API server accepts connections, which they do when they are ready. */
final class Readiness {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final List<InetSocketAddress> endpoints;
  private final Time time;

  Readiness(List<InetSocketAddress> endpoints, Time time) {
    this.endpoints = endpoints;
    this.time = time;
  }

  void await() throws IOException, InterruptedException {
    var deadline = time.monotonicNanos() + TIMEOUT.toNanos();
    for (var endpoint : endpoints) {
      while (!isOpen(endpoint)) {
        if (time.monotonicNanos() > deadline) {
          throw new IOException("the API server at " + endpoint + " was not ready after " + TIMEOUT.toSeconds() + " s");
        }
        time.pause(PAUSE);
      }
    }
  }

  private static boolean isOpen(InetSocketAddress endpoint) {
    try (var socket = new Socket(endpoint.getAddress(), endpoint.getPort())) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }
}
