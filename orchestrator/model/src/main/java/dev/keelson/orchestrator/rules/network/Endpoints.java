package dev.keelson.orchestrator.rules.network;

import static dev.keelson.orchestrator.release.Release.V1_33;

import dev.keelson.orchestrator.rules.check.Addresses;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.EndpointAddressField;
import dev.keelson.orchestrator.rules.fields.core.v1.EndpointPortField;
import dev.keelson.orchestrator.rules.fields.core.v1.EndpointsField;
import dev.keelson.orchestrator.rules.fields.discovery.v1.EndpointField;
import dev.keelson.orchestrator.rules.fields.discovery.v1.EndpointSliceField;
import dev.keelson.orchestrator.rules.fields.discovery.v1.ForZoneField;
import dev.keelson.orchestrator.rules.pod.Ports;
import dev.keelson.orchestrator.value.IpForms;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.Labels;
import dev.keelson.orchestrator.value.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Validates endpoints and endpoint slices. */
final class Endpoints {
  private static final int ENDPOINTS_MAX = 1_000;
  private static final int PORTS_MAX = 20_000;
  private static final int ADDRESSES_MAX = 100;
  private static final int HINTS_MAX = 8;
  private static final Set<String> ADDRESS_TYPES = Set.of("FQDN", "IPv4", "IPv6");

  private Endpoints() {}

  static void check(EndpointsField endpoints) {
    for (var subset : endpoints.subsets()) {
      if (subset.addresses().blank() && subset.notReadyAddresses().blank()) {
        subset.required("must specify `addresses` or `notReadyAddresses`");
      }
      subset.addresses().forEach(Endpoints::address);
      subset.notReadyAddresses().forEach(Endpoints::address);
      subset.ports().forEach(port -> port(port, subset.ports().size() > 1));
    }
  }

  private static void address(EndpointAddressField address) {
    Addresses.ip(address.ip());
    if (!address.hostname().blank()) {
      Values.label(address.hostname());
    }
    if (address.nodeName().present()) {
      Values.subdomain(address.nodeName());
    }
    Addresses.notSpecial(address.ip());
    if (address.release().atLeast(V1_33) && IpSyntax.parse(address.ip().text()).isEmpty()) {
      address.ip().invalid("must be a valid IP address");
    }
  }

  private static void port(EndpointPortField port, boolean nameRequired) {
    if (!port.name().blank()) {
      Values.label(port.name());
    } else if (nameRequired) {
      port.name().required("");
    }
    Values.portNumber(port.port());
    Values.oneOf(port.protocol(), Ports.PROTOCOLS);
    if (port.appProtocol().present()) {
      Values.qualifiedName(port.appProtocol());
    }
  }

  static void slice(EndpointSliceField slice) {
    slice(slice, slice.addressType().text());
  }

  private static void slice(EndpointSliceField slice, String type) {
    Values.oneOf(slice.addressType(), ADDRESS_TYPES);
    var endpoints = slice.endpoints();
    if (endpoints.size() > ENDPOINTS_MAX) {
      endpoints.tooMany(ENDPOINTS_MAX);
    } else {
      endpoints.forEach(endpoint -> endpoint(endpoint, type));
    }
    slicePorts(slice);
  }

  private static void endpoint(EndpointField endpoint, String type) {
    var addresses = endpoint.addresses();
    if (addresses.blank()) {
      addresses.required("must contain at least 1 address");
    } else if (addresses.size() > ADDRESSES_MAX) {
      addresses.tooMany(ADDRESSES_MAX);
    }
    for (var address : addresses) {
      address(address, addresses, type);
    }
    if (endpoint.nodeName().present()) {
      Values.subdomain(endpoint.nodeName());
    }
    if (endpoint.hostname().present()) {
      Values.label(endpoint.hostname());
    }
    Values.labels(endpoint.deprecatedTopology());
    if (endpoint.release().atLeast(V1_33)) {
      hints(endpoint.hints().forZones(), Labels::valueErrors);
      hints(endpoint.hints().forNodes().as(ForZoneField::new), Names::subdomainErrors);
    }
  }

  private static void address(FieldValue address, FieldValue addresses, String type) {
    if (!ADDRESS_TYPES.contains(type)) {
      return;
    }
    if (type.equals("FQDN")) {
      domainName(address);
      return;
    }
    Addresses.ip(address);
    var parsed = IpSyntax.parse(address.text());
    // StrictAddresses reports an IPv4-mapped address in an IPv6 slice.
    boolean reported = type.equals("IPv6") && IpForms.isMapped(address.text()) && address.release().atLeast(V1_33);
    if (parsed.isPresent() && !reported && IpSyntax.isV6(address.text()) != type.equals("IPv6")) {
      var errorField = address.release().atLeast(V1_33) ? addresses : address;
      errorField.invalid(address.text(), "must be an " + type + " address");
    }
    Addresses.notSpecial(address);
  }

  private static void domainName(FieldValue address) {
    var name = address.text().replaceFirst("\\.\\z", "");
    var problems = Names.subdomainErrors(name);
    if (address.legacyRules()) {
      Values.subdomain(address);
    } else if (address.blank()) {
      address.required("");
    } else if (!problems.isEmpty()) {
      address.invalid(name, String.join(",", problems));
    } else if (!name.contains(".")) {
      address.invalid(name, "should be a domain with at least two segments separated by dots");
    } else {
      for (var label : name.split("\\.", -1)) {
        Names.labelErrors(label).forEach(problem -> address.invalid(label, problem));
      }
    }
  }

  private static void slicePorts(EndpointSliceField slice) {
    var ports = slice.ports();
    if (ports.size() > PORTS_MAX) {
      ports.tooMany(PORTS_MAX);
      return;
    }
    var names = new HashSet<String>();
    for (var port : ports) {
      var name = port.name();
      if (!name.blank()) {
        Values.label(name);
      }
      if (!names.add(name.text())) {
        name.duplicate();
      }
      Values.supported(port.protocol(), Ports.PROTOCOLS);
      if (port.appProtocol().present()) {
        Values.qualifiedName(port.appProtocol());
      }
    }
  }

  static void validateSliceUpdate(EndpointSliceField slice, EndpointSliceField old) {
    // Unchanged endpoints are checked against the old type, so that a changed type causes only one error.
    boolean same = slice.endpoints().node().equals(old.endpoints().node());
    slice(slice, (same ? old : slice).addressType().text());
    Values.unchanged(slice.addressType(), old.addressType());
  }

  private static void hints(ListField<ForZoneField> hints, Function<String, List<String>> problems) {
    if (hints.size() > HINTS_MAX) {
      hints.tooMany(HINTS_MAX);
      return;
    }
    var names = new HashSet<String>();
    for (var hint : hints) {
      var name = hint.name();
      if (!names.add(name.text())) {
        name.duplicate();
      }
      name.invalid(problems.apply(name.text()));
    }
  }
}
