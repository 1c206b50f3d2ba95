package dev.keelson.agent.node.join;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for a server that is started together with the agent. Only connects: TLS would slow the server's start. */
final class ServerWait {
  private static final Logger LOG = LoggerFactory.getLogger(ServerWait.class);
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int CONNECT_MILLIS_MAX = 1000;
  private static final int HTTPS_PORT = 443;

  private ServerWait() {}

  /** Returns when one of the servers accepts connections, or after the time limit. */
  static void await(List<String> servers, Duration limit, InstantSource clock) throws InterruptedException {
    var end = clock.instant().plus(limit);
    for (int attempt = 0; servers.stream().noneMatch(ServerWait::accepts) && clock.instant().isBefore(end); attempt++) {
      if (attempt == 0) {
        LOG.info("Waiting up to {} s for {} to accept connections", limit.toSeconds(), String.join(", ", servers));
      }
      Thread.sleep(PAUSE);
    }
  }

  private static boolean accepts(String server) {
    var url = URI.create(server);
    try (var socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(url.getHost(), url.getPort() < 0 ? HTTPS_PORT : url.getPort()), CONNECT_MILLIS_MAX);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }
}
