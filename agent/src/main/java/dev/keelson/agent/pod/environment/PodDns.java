package dev.keelson.agent.pod.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes how a pod resolves names: from its {@code dnsPolicy}, then its {@code dnsConfig}. */
public final class PodDns {
  /** What resolvers read; more would be refused by some and ignored by others. */
  private static final int SERVERS_MAX = 3;

  private static final int SEARCHES_MAX = 32;
  private static final int SEARCH_CHARS_MAX = 2048;

  /** So that {@code service.namespace} and {@code service.namespace.svc} are looked for in the cluster first. */
  private static final String NDOTS = "ndots:5";

  private PodDns() {}

  /**
   * What a pod's {@code resolv.conf} has to say.
   *
   * @param clusterDnsAddress empty when the cluster has no DNS: its pods resolve as their node does
   * @param domain of the cluster, such as {@code cluster.local}
   * @param node of {@link NodeResolvers#read}
   * @param nodeAddresses their IP families matter if nothing is inherited from the node
   */
  public static DnsConfig of(ObjectNode pod, String clusterDnsAddress, String domain, Optional<DnsConfig> node,
      List<String> nodeAddresses) {
    var spec = pod.path("spec");
    var base = switch (policy(spec, clusterDnsAddress)) {
      case "None" -> DnsConfig.NONE;
      case "Default" -> node.map(config -> spec.path("hostNetwork").asBoolean(false)
          ? config : reachable(config, clusterDnsAddress)).orElseGet(() -> localhost(nodeAddresses));
      default -> cluster(pod, clusterDnsAddress, domain, node.orElse(DnsConfig.NONE));
    };
    return bounded(extended(base, spec.path("dnsConfig")));
  }

  /** As with kubelet. Given an empty configuration, the container runtime would copy the node's file. */
  private static DnsConfig localhost(List<String> nodeAddresses) {
    return new DnsConfig(nodeAddresses.stream().map(address -> IpSyntax.isV6(address) ? "::1" : "127.0.0.1").toList(),
        List.of("."), List.of());
  }

  /** Without the servers that only the node can reach. If none is left, cluster DNS forwards queries to them. */
  private static DnsConfig reachable(DnsConfig node, String clusterDnsAddress) {
    var servers = node.servers().stream().filter(server -> !isOnlyForNode(server)).toList();
    if (servers.isEmpty()) {
      servers = clusterDnsAddress.isEmpty() ? node.servers() : List.of(clusterDnsAddress);
    }
    return new DnsConfig(servers, node.searches(), node.options());
  }

  /** After a percent sign follows one of the node's interfaces. */
  private static boolean isOnlyForNode(String server) {
    return server.contains("%")
        || IpSyntax.parse(server).filter(ip -> ip.isLoopbackAddress() || ip.isAnyLocalAddress()).isPresent();
  }

  private static String policy(JsonNode spec, String clusterDnsAddress) {
    var policy = spec.path("dnsPolicy").asText("ClusterFirst");
    boolean ofNode = policy.equals("ClusterFirst") && spec.path("hostNetwork").asBoolean(false);
    boolean wantsCluster = policy.startsWith("ClusterFirst");
    return ofNode || (wantsCluster && clusterDnsAddress.isEmpty()) ? "Default" : policy;
  }

  private static DnsConfig cluster(ObjectNode pod, String address, String domain, DnsConfig node) {
    var services = "svc." + domain;
    var searches = Stream.concat(
        Stream.of(Metadata.namespace(pod) + "." + services, services, domain),
        node.searches().stream());
    return new DnsConfig(List.of(address), searches.distinct().toList(), List.of(NDOTS));
  }

  private static DnsConfig extended(DnsConfig base, JsonNode config) {
    var options = new LinkedHashMap<String, String>();
    base.options().forEach(option -> options.put(option.split(":", 2)[0], option));
    for (var option : config.path("options")) {
      var name = option.path("name").asText();
      options.put(name, option.hasNonNull("value") ? name + ":" + option.path("value").asText() : name);
    }
    return new DnsConfig(joined(base.servers(), config.path("nameservers")),
        joined(base.searches(), config.path("searches")), List.copyOf(options.values()));
  }

  private static List<String> joined(List<String> first, JsonNode more) {
    var all = new ArrayList<>(first);
    more.forEach(each -> all.add(each.asText()));
    return all.stream().distinct().toList();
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
