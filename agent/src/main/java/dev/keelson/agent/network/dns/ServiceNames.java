package dev.keelson.agent.network.dns;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The names and addresses of one service.
 *
 * @param addresses of the cluster; none when it is headless
 * @param alias another name for which it stands, or empty
 * @param hosts endpoints that are ready, or count as such
 */
record ServiceNames(List<InetAddress> addresses, String alias, List<Host.Port> ports, List<Host> hosts) {
  static ServiceNames of(JsonNode service, Collection<? extends JsonNode> slices) {
    var spec = service.path("spec");
    var addresses = spec.path("clusterIPs").valueStream()
        .flatMap(address -> IpSyntax.parse(address.asText()).stream()).toList();
    var alias = spec.path("type").asText("").equals("ExternalName") ? spec.path("externalName").asText("") : "";
    var hosts = new ArrayList<Host>();
    for (var slice : slices) {
      var ports = Host.Port.all(slice.path("ports"));
      for (var endpoint : slice.path("endpoints")) {
        if (endpoint.path("conditions").path("ready").asBoolean(true)
            && !slice.path("addressType").asText("").equals("FQDN")) {
          Host.of(endpoint, ports).ifPresent(hosts::add);
        }
      }
    }
    return new ServiceNames(addresses, alias, Host.Port.all(spec.path("ports")), hosts);
  }

  /** The same with some of its hosts only, each by itself as those of a headless one. */
  ServiceNames of(List<Host> some) {
    return new ServiceNames(List.of(), "", ports, some);
  }

  boolean isHeadless() {
    return addresses.isEmpty() && alias.isEmpty();
  }

  /** The addresses that clients of the service connect to. */
  List<InetAddress> destinations() {
    return isHeadless() ? hosts.stream().map(Host::address).distinct().toList() : addresses;
  }
}
