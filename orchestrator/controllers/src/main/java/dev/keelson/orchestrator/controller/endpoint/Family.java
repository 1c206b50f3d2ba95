package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.AddressType;
import dev.keelson.orchestrator.value.IpForms;
import java.util.List;
import java.util.Optional;

/** The IP families, as pods, services and slices have them. */
enum Family {
  IPV4, IPV6;

  AddressType addressType() {
    return this == IPV4 ? AddressType.IPV4 : AddressType.IPV6;
  }

  static Family of(String address) {
    return address.indexOf(':') < 0 ? IPV4 : IPV6;
  }

  /** Returns the service's families, the primary one first. */
  static List<Family> of(Service service) {
    var families = service.spec().ipFamilies().stream().map(each -> each == IPFamily.IPV6 ? IPV6 : IPV4).toList();
    return families.isEmpty() ? List.of(IPV4) : families;
  }

  /** The pod's address of this family, in the canonical form that EndpointSlices require. */
  Optional<String> address(Pod pod) {
    var status = pod.status();
    for (var each : status.podIPs()) {
      var address = each.ip();
      if (!address.isEmpty() && of(address) == this) {
        return Optional.of(IpForms.canonical(address));
      }
    }
    var only = status.podIP();
    return only.isEmpty() || of(only) != this ? Optional.empty() : Optional.of(IpForms.canonical(only));
  }
}
