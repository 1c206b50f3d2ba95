package dev.keelson.bench.kube;

import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import java.io.IOException;
import java.time.Duration;

/** Waits until a server's {@code /readyz} succeeds. */
final class Readyz {
  private static final Duration BETWEEN_PROBES = Duration.ofMillis(20);

  private Readyz() {}

  static void await(Transport client, Duration timeout, Time time) throws IOException, InterruptedException {
    if (!Wait.atMost(timeout).every(BETWEEN_PROBES).on(time).until(() -> succeeds(client))) {
      throw new IOException("/readyz still fails after " + timeout.toSeconds() + " s");
    }
  }

  private static boolean succeeds(Transport client) {
    try {
      return client.send(new Transport.Request("GET", "/readyz", "", new byte[0])).status() == 200;
    } catch (Unreachable _) {
      return false; // A restarted server is busy with all nodes at once.
    }
  }
}
