package dev.keelson.orchestrator.pki;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The host names and addresses in a server's certificate. */
public record ServingNames(Collection<String> hosts, Collection<InetAddress> addresses) {
  private static final Pattern LITERAL = Pattern.compile("[0-9.]+|\\[?[0-9a-fA-F]*:[0-9a-fA-F:.]+\\]?");

  /** The names under which pods reach the API server, whatever the cluster's own domain. */
  private static final List<String> KUBERNETES = List.of(
      "kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local",
      "localhost");

  public ServingNames {
    hosts = List.copyOf(new TreeSet<>(hosts));
    addresses = List.copyOf(new LinkedHashSet<>(addresses));
  }

  /**
   * The names of an API server.
   *
   * @param hostName its machine's name
   * @param addresses the addresses that it listens on or advertises, and the first of the service range; loopback is
   *     added
   */
  public static ServingNames ofApiServer(String hostName, Collection<InetAddress> addresses) {
    Set<String> hosts = new TreeSet<>(KUBERNETES);
    hosts.add(hostName);
    SequencedSet<InetAddress> all = new LinkedHashSet<>();
    all.add(InetAddress.ofLiteral("127.0.0.1"));
    all.add(InetAddress.ofLiteral("::1"));
    all.addAll(addresses);
    all.removeIf(InetAddress::isAnyLocalAddress);
    return new ServingNames(hosts, all);
  }

  /** Returns the names of a store member that its peers reach at these host names or addresses. */
  public static ServingNames ofMember(Collection<String> peerHosts) throws UnknownHostException {
    Set<String> hosts = new TreeSet<>(Set.of("localhost"));
    SequencedSet<InetAddress> addresses = new LinkedHashSet<>();
    addresses.add(InetAddress.ofLiteral("127.0.0.1"));
    for (var host : peerHosts) {
      if (LITERAL.matcher(host).matches()) {
        addresses.add(InetAddress.getByName(host));
      } else {
        hosts.add(host);
      }
    }
    addresses.removeIf(InetAddress::isAnyLocalAddress);
    return new ServingNames(hosts, addresses);
  }

  boolean covers(ServingNames other) {
    return hosts.containsAll(other.hosts) && addresses.containsAll(other.addresses);
  }

  public ServingNames union(ServingNames other) {
    Set<String> allHosts = new TreeSet<>(hosts);
    allHosts.addAll(other.hosts);
    SequencedSet<InetAddress> allAddresses = new LinkedHashSet<>(addresses);
    allAddresses.addAll(other.addresses);
    return new ServingNames(allHosts, allAddresses);
  }
}
