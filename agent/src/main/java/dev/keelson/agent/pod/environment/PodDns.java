package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.types.core.v1.DNSPolicy;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodDNSConfig;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes how a pod resolves names: from its {@code dnsPolicy}, then its {@code dnsConfig}. */
public final class PodDns {
  /** The limits of resolvers, which reject or ignore further entries. */
  private static final int SERVERS_MAX = 3;

  private static final int SEARCHES_MAX = 32;
  private static final int SEARCH_CHARS_MAX = 2048;

  /** Makes resolvers look up {@code service.namespace} and {@code service.namespace.svc} in the cluster first. */
  private static final String NDOTS = "ndots:5";

  private PodDns() {}

  /**
   * Returns the content of a pod's {@code resolv.conf}.
   *
   * @param clusterDnsAddress empty if the cluster has no DNS; pods then use the node's settings
   * @param domain the cluster domain, such as {@code cluster.local}
   * @param node the result of {@link NodeResolvers#read}
   * @param nodeAddresses used for their IP families if nothing is inherited from the node
   */
  public static DnsConfig of(Pod pod, String clusterDnsAddress, String domain, Optional<DnsConfig> node,
      List<String> nodeAddresses) {
    var spec = pod.spec();
    var base = switch (policy(spec, clusterDnsAddress)) {
      case NONE -> DnsConfig.NONE;
      case DEFAULT -> node.map(config -> spec.hostNetwork()
          ? config : reachable(config, clusterDnsAddress)).orElseGet(() -> localhost(nodeAddresses));
      default -> cluster(pod, clusterDnsAddress, domain, node.orElse(DnsConfig.NONE));
    };
    return bounded(extended(base, spec.dnsConfig()));
  }

  /** Points to localhost, as kubelet does. Given an empty configuration, the runtime would copy the node's file. */
  private static DnsConfig localhost(List<String> nodeAddresses) {
    return new DnsConfig(nodeAddresses.stream().map(address -> IpSyntax.isV6(address) ? "::1" : "127.0.0.1").toList(),
        List.of("."), List.of());
  }

  /** Drops the servers that only the node can reach. If none is left, cluster DNS forwards queries to them. */
  private static DnsConfig reachable(DnsConfig node, String clusterDnsAddress) {
    var servers = node.servers().stream().filter(server -> !isOnlyForNode(server)).toList();
    if (servers.isEmpty()) {
      servers = clusterDnsAddress.isEmpty() ? node.servers() : List.of(clusterDnsAddress);
    }
    return new DnsConfig(servers, node.searches(), node.options());
  }

  /** A percent sign introduces the name of one of the node's interfaces. */
  private static boolean isOnlyForNode(String server) {
    return server.contains("%")
        || IpSyntax.parse(server).filter(ip -> ip.isLoopbackAddress() || ip.isAnyLocalAddress()).isPresent();
  }

  private static DNSPolicy policy(PodSpec spec, String clusterDnsAddress) {
    var policy = spec.dnsPolicy().orElse(DNSPolicy.CLUSTER_FIRST);
    boolean inheritsFromNode = policy == DNSPolicy.CLUSTER_FIRST && spec.hostNetwork();
    boolean wantsCluster = policy == DNSPolicy.CLUSTER_FIRST || policy == DNSPolicy.CLUSTER_FIRST_WITH_HOST_NET;
    return inheritsFromNode || (wantsCluster && clusterDnsAddress.isEmpty()) ? DNSPolicy.DEFAULT : policy;
  }

  private static DnsConfig cluster(Pod pod, String address, String domain, DnsConfig node) {
    var services = "svc." + domain;
    var searches = Stream.concat(
        Stream.of(pod.namespace() + "." + services, services, domain),
        node.searches().stream());
    return new DnsConfig(List.of(address), searches.distinct().toList(), List.of(NDOTS));
  }

  private static DnsConfig extended(DnsConfig base, PodDNSConfig config) {
    var options = new LinkedHashMap<String, String>();
    base.options().forEach(option -> options.put(option.split(":", 2)[0], option));
    for (var option : config.options()) {
      var name = option.name();
      options.put(name, option.value().map(value -> name + ":" + value).orElse(name));
    }
    return new DnsConfig(joined(base.servers(), config.nameservers()),
        joined(base.searches(), config.searches()), List.copyOf(options.values()));
  }

  private static List<String> joined(List<String> first, List<String> more) {
    return Stream.concat(first.stream(), more.stream()).distinct().toList();
  }

  private static DnsConfig bounded(DnsConfig config) {
    var searches = new ArrayList<String>();
    int chars = 0;
    for (var search : config.searches()) {
      chars += search.length() + 1;
      if (searches.size() < SEARCHES_MAX && chars <= SEARCH_CHARS_MAX) {
        searches.add(search);
      }
    }
    return new DnsConfig(config.servers().stream().limit(SERVERS_MAX).toList(), searches, config.options());
  }
}
