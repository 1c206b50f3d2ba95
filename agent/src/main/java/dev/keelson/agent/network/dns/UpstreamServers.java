package dev.keelson.agent.network.dns;

import dev.keelson.agent.pod.environment.DnsConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the current name servers of the node's {@code resolv.conf}. The file is read when a query needs it, at most
 * once a second: unlike a watch, that follows any chain of symbolic links and costs nothing at rest. Thread-safe.
 */
final class UpstreamServers implements Supplier<List<InetSocketAddress>> {
  private static final Logger LOG = LoggerFactory.getLogger(UpstreamServers.class);
  private static final int PORT = 53;
  private static final Duration VALIDITY = Duration.ofSeconds(1);

  private final DnsSettings settings;
  private final InstantSource clock;
  private List<InetSocketAddress> servers = List.of();
  private Instant readAt = Instant.MIN;

  UpstreamServers(DnsSettings settings, InstantSource clock) {
    this.settings = settings;
    this.clock = clock;
  }

  @Override
  public synchronized List<InetSocketAddress> get() {
    var now = clock.instant();
    if (now.isBefore(readAt) || !now.isBefore(readAt.plus(VALIDITY))) {
      readAt = now;
      try {
        // A server that forwards queries to itself would never finish.
        servers = settings.resolvers().read().map(DnsConfig::servers).orElse(List.of()).stream()
            .flatMap(UpstreamServers::parse)
            .filter(server -> !server.getAddress().equals(settings.address().getAddress())).toList();
      } catch (IOException unreadable) {
        LOG.debug("Keeping the previous name servers: {}", unreadable.getMessage());
      }
    }
    return servers;
  }

  /** Skips, as resolvers do, an entry that is not an address or that names a missing device. */
  private static Stream<InetSocketAddress> parse(String server) {
    try {
      return Stream.of(new InetSocketAddress(InetAddress.ofLiteral(server), PORT));
    } catch (IllegalArgumentException unreadable) {
      return Stream.empty();
    }
  }
}
