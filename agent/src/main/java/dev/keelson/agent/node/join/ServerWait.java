package dev.keelson.agent.node.join;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.https.ServerAddress;
import dev.keelson.orchestrator.client.join.ClusterDiscovery;
import dev.keelson.orchestrator.client.join.DiscoveredCluster;
import dev.keelson.orchestrator.client.join.JoinTicket;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Waits for a server that is started together with the agent. */
final class ServerWait {
  private static final Logger LOG = LoggerFactory.getLogger(ServerWait.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  /** How long a closed port is tried before the cause is logged. */
  private static final Duration PORT_TIMEOUT = Duration.ofSeconds(30);
  /** A controller signs a new token a moment after it is created, or after its own start. */
  private static final Duration SIGNING_TIMEOUT = Duration.ofSeconds(15);
  /** After that, a wrong address is more likely than a slow start. */
  private static final Duration WARN_AFTER = Duration.ofMinutes(5);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  private ServerWait() {}

  /** Returns the ticket's cluster, however long its servers take to start. A rejection is a {@link UserError}. */
  static DiscoveredCluster discover(JoinTicket ticket, InstantSource clock) throws InterruptedException {
    var start = clock.instant();
    while (true) {
      awaitPort(ticket.servers(), clock);
      try {
        return ClusterDiscovery.verify(ticket, clock, SIGNING_TIMEOUT);
      } catch (UserError failed) {
        if (!ClusterDiscovery.isUndecided(failed)) {
          throw failed;
        }
        var waited = Duration.between(start, clock.instant());
        LOG.atLevel(waited.compareTo(WARN_AFTER) < 0 ? Level.INFO : Level.WARN)
            .log("Still waiting for a server after {} s: {}", waited.toSeconds(), failed.getMessage());
      }
    }
  }

  /** Only connects, because TLS would slow the server's start. */
  private static void awaitPort(List<String> servers, InstantSource clock) throws InterruptedException {
    var end = clock.instant().plus(PORT_TIMEOUT);
    Wait.forever().every(POLL_INTERVAL)
        .until(() -> servers.stream().anyMatch(ServerWait::accepts) || !clock.instant().isBefore(end));
  }

  private static boolean accepts(String server) {
    try {
      new ServerAddress(server).choose(CONNECT_TIMEOUT);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }
}
