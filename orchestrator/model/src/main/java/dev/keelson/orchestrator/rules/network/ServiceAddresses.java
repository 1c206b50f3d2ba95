package dev.keelson.orchestrator.rules.network;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.Addresses;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.networking.v1.IPAddressField;
import dev.keelson.orchestrator.rules.fields.networking.v1.ServiceCIDRField;
import dev.keelson.orchestrator.value.IpForms;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.Names;
import java.util.stream.Stream;

/** Validates IPAddresses and ServiceCIDRs. */
final class ServiceAddresses {
  private static final int NETWORKS_MAX = 2;

  private ServiceAddresses() {}

  static void address(IPAddressField address) {
    var owner = address.spec().parentRef();
    if (!owner.present()) {
      owner.required("");
      return;
    }
    Values.requiredText(owner.resource());
    Values.requiredText(owner.name());
    if (!owner.group().blank()) {
      Values.subdomain(owner.group());
    }
    Stream.of(owner.resource(), owner.name(), owner.namespace()).filter(field -> !field.blank())
        .forEach(field -> field.invalid(Names.pathSegmentErrors(field.text())));
  }

  static void validateAddressUpdate(IPAddressField address, IPAddressField old) {
    Values.unchanged(address.spec().parentRef(), old.spec().parentRef());
    var prefix = address.metadata().generateName();
    if (!address.legacyRules() && !prefix.blank()) {
      Addresses.ip(prefix);
    }
  }

  static void networks(ServiceCIDRField object) {
    networks(object, 0);
  }

  /** @param stored the number of leading CIDRs that cannot change, and so may keep their spelling */
  private static void networks(ServiceCIDRField object, int stored) {
    var networks = object.spec().cidrs();
    if (networks.blank()) {
      networks.required("at least one CIDR required");
    } else if (networks.size() > NETWORKS_MAX) {
      // Kubernetes shows its internal struct.
      var spec = JsonNodeFactory.instance.objectNode().set("CIDRs", networks.node());
      networks.with(spec).invalid("may only hold up to 2 values");
    } else {
      networks.stream().skip(stored).forEach(ServiceAddresses::network);
      boolean comparable = !object.enabled(Feature.MULTI_CIDR_SERVICE_ALLOCATOR)
          || networks.stream().allMatch(cidr -> IpSyntax.cidrErrors(cidr.text()).isEmpty());
      if (comparable && networks.size() == NETWORKS_MAX
          && networks.at(0).text().contains(":") == networks.at(1).text().contains(":")) {
        networks.invalid("may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64");
      }
    }
  }

  private static void network(FieldValue cidr) {
    Addresses.network(cidr);
    if (cidr.enabled(Feature.MULTI_CIDR_SERVICE_ALLOCATOR) && IpSyntax.cidrErrors(cidr.text()).isEmpty()) {
      cidr.invalid(IpForms.nonCanonicalNetwork(cidr.text()));
    }
  }

  /** The CIDRs are immutable, but since 1.33 one of the other IP family may be added. */
  static void validateCidrUpdate(ServiceCIDRField object, ServiceCIDRField old) {
    var cidrs = object.spec().cidrs();
    var before = old.spec().cidrs();
    if (!object.enabled(Feature.MULTI_CIDR_SERVICE_ALLOCATOR)) {
      networks(object);
    } else if (before.size() == 1 && cidrs.size() == NETWORKS_MAX) {
      networks(object, cidrs.at(0).is(before.at(0).text()) ? 1 : 0);
    }
    boolean comparable = cidrs.size() == before.size() || (before.size() == 1 && cidrs.size() == NETWORKS_MAX);
    if (comparable && object.enabled(Feature.MULTI_CIDR_SERVICE_ALLOCATOR)) {
      for (int i = 0; i < before.size(); i++) {
        Values.unchanged(cidrs.at(i), before.at(i));
      }
    } else {
      Values.unchanged(cidrs, before);
    }
  }
}
