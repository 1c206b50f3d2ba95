package dev.keelson.api.etcd.config;

import dev.keelson.discovery.Discovery;
import java.util.List;
import java.util.Optional;

/**
 * What a new member needs to know about its cluster.
 *
 * @param peerUrls the advertised peer URLs
 * @param clientUrls the advertised client URLs
 * @param discovery the DNS domain that lists the members, instead of {@code initial}
 * @param registry the v2 discovery service
 * @param discoveryCluster the v3 discovery service
 * @param joins true for {@code --initial-cluster-state existing}
 * @param forced true for {@code --force-new-cluster}
 */
public record ClusterSettings(
    List<String> peerUrls, List<String> clientUrls, InitialCluster initial, Optional<Discovery> discovery,
    Optional<DiscoveryUrl> registry, Optional<DiscoveryCluster> discoveryCluster, String token, boolean joins,
    boolean forced) {
  /** The flags that select how the members of a new cluster are found. */
  private static final List<String> SOURCES = List.of("initial-cluster", "discovery", "discovery-srv");

  public ClusterSettings {
    peerUrls = List.copyOf(peerUrls);
    clientUrls = List.copyOf(clientUrls);
  }

  static ClusterSettings read(FlagValues values, String ownName) throws ConfigException {
    if (values.isGiven("listen-client-urls") && !values.isGiven("advertise-client-urls")) {
      throw new ConfigException("--advertise-client-urls is required when --listen-client-urls is set explicitly. "
          + "Set it to the URLs at which clients reach this member. See 'etcd --help'.");
    }
    if (SOURCES.stream().filter(source -> !values.text(source).isEmpty()).count() > 1) {
      throw new ConfigException("multiple discovery or bootstrap flags are set. Choose one of \"initial-cluster\","
          + " \"discovery\" or \"discovery-srv\"");
    }
    var discoveryCluster = DiscoveryCluster.read(values);
    if (discoveryCluster.isPresent() && SOURCES.stream().anyMatch(source -> !values.text(source).isEmpty())) {
      throw new ConfigException("multiple discovery or bootstrap flags are set. Choose one of \"initial-cluster\","
          + " \"discovery\", \"discovery-endpoints\" or \"discovery-srv\"");
    }
    List<String> peerUrls = Urls.advertised(values, "initial-advertise-peer-urls");
    return new ClusterSettings(
        peerUrls,
        Urls.advertised(values, "advertise-client-urls"),
        InitialCluster.read(values, ownName, peerUrls),
        discovery(values),
        DiscoveryUrl.read(values),
        discoveryCluster,
        discoveryCluster.map(DiscoveryCluster::token)
            .orElse(values.text(values.text("discovery").isEmpty() ? "initial-cluster-token" : "discovery")),
        values.choice("initial-cluster-state", List.of("new", "existing")).equals("existing"),
        values.bool("force-new-cluster"));
  }

  /** Whether new members register with a discovery service. */
  public boolean registers() {
    return registry.isPresent() || discoveryCluster.isPresent();
  }

  private static Optional<Discovery> discovery(FlagValues values) {
    var domain = values.text("discovery-srv");
    return domain.isEmpty()
        ? Optional.empty() : Optional.of(new Discovery(domain, values.text("discovery-srv-name")));
  }
}
