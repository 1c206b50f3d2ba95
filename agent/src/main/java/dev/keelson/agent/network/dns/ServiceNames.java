package dev.keelson.agent.network.dns;

import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.discovery.v1.AddressType;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The names and addresses of one service.
 *
 * @param addresses the cluster IPs; none for a headless service
 * @param alias the {@code externalName}, or empty
 * @param hosts endpoints that are ready, or count as such
 */
record ServiceNames(List<InetAddress> addresses, String alias, List<Host.Port> ports, List<Host> hosts) {
  static ServiceNames of(Service service, Collection<EndpointSlice> slices) {
    var spec = service.spec();
    var addresses = spec.clusterIPs().stream().flatMap(address -> IpSyntax.parse(address).stream()).toList();
    var alias = spec.type() == ServiceType.EXTERNAL_NAME ? spec.externalName() : "";
    var hosts = new ArrayList<Host>();
    for (var slice : slices) {
      var ports = Host.Port.all(slice);
      for (var endpoint : slice.endpoints()) {
        if (endpoint.conditions().ready().orElse(true) && slice.addressType() != AddressType.FQDN) {
          Host.of(endpoint, ports).ifPresent(hosts::add);
        }
      }
    }
    return new ServiceNames(addresses, alias, Host.Port.all(service), hosts);
  }

  /** Returns a headless service with only these hosts. */
  ServiceNames of(List<Host> some) {
    return new ServiceNames(List.of(), "", ports, some);
  }

  boolean isHeadless() {
    return addresses.isEmpty() && alias.isEmpty();
  }

  /** Returns the addresses that clients of the service connect to. */
  List<InetAddress> destinations() {
    return isHeadless() ? hosts.stream().map(Host::address).distinct().toList() : addresses;
  }
}
