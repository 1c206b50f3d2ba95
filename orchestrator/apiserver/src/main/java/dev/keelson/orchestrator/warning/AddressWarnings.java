package dev.keelson.orchestrator.warning;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceField;
import dev.keelson.orchestrator.rules.fields.discovery.v1.EndpointSliceField;
import dev.keelson.orchestrator.rules.network.AddressFields;
import dev.keelson.orchestrator.value.IpForms;
import dev.keelson.orchestrator.value.IpNetwork;

/** Warns of IP addresses and CIDRs that are spelled ambiguously, in any built-in kind. */
public final class AddressWarnings {
  private AddressWarnings() {}

  public static void find(String kind, FieldValue object, Findings found) {
    AddressFields.addresses(kind, object).forEach(address -> address(address, found));
    if (kind.equals("Service")) {
      address(ServiceField.of(object).spec().loadBalancerIP(), found);
    }
    if (kind.equals("EndpointSlice")) {
      names(EndpointSliceField.of(object), found);
    }
    AddressFields.networks(kind, object).forEach(network -> network(network, found));
  }

  /** Warns of leading zeros in a slice of type FQDN, the only place where validation accepts them. */
  private static void names(EndpointSliceField slice, Findings found) {
    if (slice.addressType().is("FQDN")) {
      slice.endpoints().stream().flatMap(endpoint -> endpoint.addresses().stream()).forEach(name ->
          IpForms.withoutLeadingZeros(name.text())
              .ifPresent(plain -> found.add(name, nonStandard(name, "IP address", plain))));
    }
  }

  /** Checks the status of a Service or an Ingress. Kubernetes names the list entry, not its field. */
  public static void ofLoadBalancer(FieldValue object, Findings found) {
    ServiceField.of(object).status().loadBalancer().ingress()
        .forEach(entry -> address(entry.with(entry.ip().node()), found));
  }

  public static void ofPodStatus(PodField pod, Findings found) {
    pod.status().podIPs().forEach(entry -> address(entry.ip(), found));
    pod.status().hostIPs().forEach(entry -> address(entry.ip(), found));
  }

  private static void address(FieldValue address, Findings found) {
    var text = address.text();
    var canonical = IpForms.canonical(text);
    if (canonical.equals(text)) {
      return;
    }
    found.add(address, IpForms.isMapped(text)
        ? nonStandard(address, "IP address", canonical) : notCanonical(address, "address", canonical));
  }

  private static void network(FieldValue cidr, Findings found) {
    var text = cidr.text();
    IpNetwork.parse(text).ifPresent(network -> {
      var address = IpForms.addressOf(text);
      boolean ambiguous = IpForms.hasHostBits(text);
      if (ambiguous) {
        found.add(cidr, "CIDR value \"%s\" is ambiguous in this context (should be \"%s\" or \"%s/%d\"?)"
            .formatted(text, network, IpForms.canonical(address), network.base().bits()));
      }
      if (IpForms.hasPaddedLength(text) || IpForms.isMapped(address)) {
        found.add(cidr, nonStandard(cidr, "CIDR value", network.toString()));
      } else if (!ambiguous && !network.toString().equals(text)) {
        found.add(cidr, notCanonical(cidr, "CIDR value", network.toString()));
      }
    });
  }

  private static String nonStandard(FieldValue value, String what, String canonical) {
    var verdict = value.enabled(Feature.STRICT_IP_CIDR_VALIDATION)
        ? "is invalid" : "will be considered invalid in a future Kubernetes release";
    return "non-standard %s \"%s\" %s: use \"%s\"".formatted(what, value.text(), verdict, canonical);
  }

  private static String notCanonical(FieldValue value, String what, String canonical) {
    return "IPv6 %s \"%s\" should be in RFC 5952 canonical format (\"%s\")".formatted(what, value.text(), canonical);
  }
}
