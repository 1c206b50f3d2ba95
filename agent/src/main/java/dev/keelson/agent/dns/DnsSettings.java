package dev.keelson.agent.dns;

import dev.keelson.agent.tool.Tools;
import dev.keelson.gotext.TextFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Settings of a node's DNS server.
 *
 * @param address at which the server listens; the IP address is added to the loopback device
 * @param domain of the cluster, usually {@code cluster.local}
 * @param upstreams who knows all other names, in the order in which they are asked; none where there is nobody
 * @param tools run where the node's network is
 */
public record DnsSettings(InetSocketAddress address, String domain, List<InetSocketAddress> upstreams, Tools tools) {
  private static final int PORT = 53;
  /** Not 53, which must stay free for pods on the host's network. The service proxy redirects queries to this port. */
  private static final int LISTENING_PORT = 10_253;

  public DnsSettings {
    upstreams = List.copyOf(upstreams);
  }

  /**
   * For the machine on which this process runs.
   *
   * @param resolvers the node's {@code resolv.conf}, whose name servers know the names outside; it may be missing
   */
  public static DnsSettings of(String address, String domain, Path resolvers) throws IOException {
    var lines = TextFile.textIfExists(resolvers).lines().toList();
    // A server that forwards queries to itself would never finish.
    var upstreams = servers(lines.stream()).filter(server -> !server.equals(address))
        .flatMap(DnsSettings::upstream).toList();
    return new DnsSettings(new InetSocketAddress(InetAddress.ofLiteral(address), LISTENING_PORT), domain, upstreams,
        Tools.HERE);
  }

  /** Resolvers pass over what is no address, or one on a device that is not there. */
  private static Stream<InetSocketAddress> upstream(String server) {
    try {
      return Stream.of(new InetSocketAddress(InetAddress.ofLiteral(server), PORT));
    } catch (IllegalArgumentException unreadable) {
      return Stream.empty();
    }
  }

  static Stream<String> servers(Stream<String> lines) {
    return lines.map(line -> line.strip().split("\\s+", -1))
        .filter(words -> words.length > 1 && words[0].equals("nameserver")).map(words -> words[1]);
  }
}
