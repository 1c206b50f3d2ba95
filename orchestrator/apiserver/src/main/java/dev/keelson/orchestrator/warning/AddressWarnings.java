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

  public static void check(String kind, FieldValue object, WarningSink warnings) {
    AddressFields.addresses(kind, object).forEach(address -> checkAddress(address, warnings));
    if (kind.equals("Service")) {
      checkAddress(ServiceField.of(object).spec().loadBalancerIP(), warnings);
    }
    if (kind.equals("EndpointSlice")) {
      checkFqdnAddresses(EndpointSliceField.of(object), warnings);
    }
    AddressFields.networks(kind, object).forEach(network -> checkCidr(network, warnings));
  }

  /** Warns of leading zeros in a slice of type FQDN, the only place where validation accepts them. */
  private static void checkFqdnAddresses(EndpointSliceField slice, WarningSink warnings) {
    if (slice.addressType().is("FQDN")) {
      slice.endpoints().stream().flatMap(endpoint -> endpoint.addresses().stream()).forEach(name ->
          IpForms.withoutLeadingZeros(name.text())
              .ifPresent(plain -> warnings.add(name, nonStandard(name, "IP address", plain))));
    }
  }

  /** Checks the status of a Service or an Ingress. Kubernetes names the list entry, not its field. */
  public static void checkLoadBalancer(FieldValue object, WarningSink warnings) {
    ServiceField.of(object).status().loadBalancer().ingress()
        .forEach(entry -> checkAddress(entry.with(entry.ip().node()), warnings));
  }

  public static void checkPodStatus(PodField pod, WarningSink warnings) {
    pod.status().podIPs().forEach(entry -> checkAddress(entry.ip(), warnings));
    pod.status().hostIPs().forEach(entry -> checkAddress(entry.ip(), warnings));
  }

  private static void checkAddress(FieldValue address, WarningSink warnings) {
    var text = address.text();
    var canonical = IpForms.canonical(text);
    if (canonical.equals(text)) {
      return;
    }
    warnings.add(address, IpForms.isMapped(text)
        ? nonStandard(address, "IP address", canonical) : notCanonical(address, "address", canonical));
  }

  private static void checkCidr(FieldValue cidr, WarningSink warnings) {
    var text = cidr.text();
    IpNetwork.parse(text).ifPresent(network -> {
      var address = IpForms.addressOf(text);
      boolean ambiguous = IpForms.hasHostBits(text);
      if (ambiguous) {
        warnings.add(cidr, "CIDR value \"%s\" is ambiguous in this context (should be \"%s\" or \"%s/%d\"?)"
            .formatted(text, network, IpForms.canonical(address), network.base().bits()));
      }
      if (IpForms.hasPaddedLength(text) || IpForms.isMapped(address)) {
        warnings.add(cidr, nonStandard(cidr, "CIDR value", network.toString()));
      } else if (!ambiguous && !network.toString().equals(text)) {
        warnings.add(cidr, notCanonical(cidr, "CIDR value", network.toString()));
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
