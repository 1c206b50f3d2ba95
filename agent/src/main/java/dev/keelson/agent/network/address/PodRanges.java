package dev.keelson.agent.network.address;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which node owns which pod network. A node may name any range in {@code spec.podCIDRs}, so the range counts
 * only if it is part of the cluster's range and overlaps no range of an older node. Immutable once {@link #of} has
 * returned.
 */
public final class PodRanges {
  /** The controller that allocates pod networks writes {@code --cluster-cidr} into this annotation of each node. */
  private static final String CLUSTER_CIDR = "keelson.dev/cluster-cidr";
  /** Unspecified, loopback, link-local and multicast addresses. */
  private static final List<Network> SPECIAL = Stream.of("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/4",
      "::/127", "fe80::/10", "ff00::/8").flatMap(text -> Network.parse(text).stream()).toList();

  private final List<Network> cluster;
  private final List<Network> ownAddresses;
  private final NavigableMap<Network, String> owners = new TreeMap<>();
  private final Map<String, List<Network>> byNode = new HashMap<>();
  private final Map<String, String> refusals = new TreeMap<>();

  /** The fields of a node that the decision depends on. */
  public record Claim(String node, String created, List<Network> networks, List<Network> cluster,
      List<InetAddress> addresses) {
    public static Claim of(Node node) {
      return new Claim(node.name(), node.metadata().creationTimestampText(),
          Network.parseAll(node.spec().podCIDRs()),
          Stream.of(node.annotation(CLUSTER_CIDR).split(","))
              .flatMap(text -> Network.parse(text).stream()).toList(),
          node.status().addresses().stream().flatMap(address -> IpSyntax.parse(address.address()).stream()).toList());
    }
  }

  private PodRanges(List<Network> cluster, List<Network> ownAddresses) {
    this.cluster = cluster;
    this.ownAddresses = ownAddresses;
  }

  /**
   * Decides for the node {@code self}. The cluster's range and the addresses to protect are read from its own object
   * only, because other nodes can write anything into theirs.
   */
  public static PodRanges of(Collection<Node> nodes, String self) {
    var claims = nodes.stream().map(Claim::of)
        .sorted(Comparator.comparing(Claim::created).thenComparing(Claim::node)).toList();
    var own = claims.stream().filter(claim -> claim.node().equals(self)).findFirst();
    var ranges = new PodRanges(own.map(Claim::cluster).orElse(List.of()),
        own.stream().flatMap(claim -> claim.addresses().stream()).map(Network::of).toList());
    for (var claim : claims) {
      for (var network : claim.networks()) {
        ranges.refusalReason(network, claim.node().equals(self)).ifPresentOrElse(
            cause -> ranges.refusals.putIfAbsent(claim.node(), "pod CIDR " + network + " " + cause),
            () -> ranges.grant(network, claim.node()));
      }
    }
    return ranges;
  }

  private void grant(Network network, String node) {
    owners.put(network, node);
    byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(network);
  }

  private Optional<String> refusalReason(Network network, boolean own) {
    if (isSpecial(network)) {
      return Optional.of("contains loopback, link-local or multicast addresses");
    }
    if (!cluster.isEmpty() && cluster.stream().noneMatch(range -> range.contains(network))) {
      return Optional.of("is outside the cluster CIDR " + cluster);
    }
    if (!own && ownAddresses.stream().anyMatch(network::contains)) {
      return Optional.of("contains the address of another node");
    }
    return overlapping(network).map(other -> "overlaps " + other + " of the older node " + owners.get(other));
  }

  /** Granted networks are disjoint, so only the two neighbours can overlap. */
  private Optional<Network> overlapping(Network network) {
    return Stream.concat(Stream.ofNullable(owners.floorKey(network)), Stream.ofNullable(owners.ceilingKey(network)))
        .filter(network::overlaps).findFirst();
  }

  /** Whether the network has addresses that never belong to a pod or a service. */
  public static boolean isSpecial(Network network) {
    return SPECIAL.stream().anyMatch(network::overlaps);
  }

  public List<Network> ownedBy(String node) {
    return byNode.getOrDefault(node, List.of());
  }

  /** Whether a pod has this address, or may get it. */
  public boolean isPodAddress(InetAddress address) {
    return overlapping(Network.of(address)).isPresent();
  }

  /** Returns, by node, why it does not own a network that it names. */
  public Map<String, String> refusals() {
    return Collections.unmodifiableMap(refusals);
  }
}
