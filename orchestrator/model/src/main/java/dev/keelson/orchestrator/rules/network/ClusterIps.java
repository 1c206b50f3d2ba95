package dev.keelson.orchestrator.rules.network;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.rules.check.Addresses;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceSpecField;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Validates the cluster IPs and IP families of a Service. */
final class ClusterIps {
  private static final Set<String> FAMILIES = Set.of("IPv4", "IPv6");
  private static final Set<String> FAMILY_POLICIES = Set.of("PreferDualStack", "RequireDualStack", "SingleStack");

  private ClusterIps() {}

  static void check(ServiceSpecField spec) {
    check(spec, false);
  }

  static void check(ServiceSpecField spec, boolean wasHeadless) {
    var addresses = spec.clusterIPs();
    var families = spec.ipFamilies();
    if (spec.type().is("ExternalName")) {
      return;
    }
    var first = spec.clusterIP();
    if (!addresses.blank() && first.blank()) {
      addresses.invalid("must be empty when `clusterIP` is not specified");
    } else if (!addresses.blank() && !addresses.at(0).is(first.text())) {
      addresses.invalid("first value must match `clusterIP`");
    }
    families.forEach(family -> Values.supported(family, FAMILIES));
    Values.unique(families);
    Values.supportedIfPresent(spec.ipFamilyPolicy(), FAMILY_POLICIES);
    var list = addresses.blank() && !first.blank() ? List.of(first) : addresses.items();
    IntPredicate repeatsNone = index -> wasHeadless && index > 0 && list.get(index).is("None");
    for (int i = 0; i < list.size(); i++) {
      var address = list.get(i);
      if (repeatsNone.test(i)) {
        continue; // the list is refused anyway; Kubernetes skips the syntax check of a stored value
      }
      if (!address.is("None") || i > 0) {
        Addresses.ip(address);
      } else if (list.size() > 1) {
        addresses.invalid("'None' must be the first and only value");
      }
    }
    if (IntStream.range(0, list.size()).allMatch(repeatsNone.or(i -> IpSyntax.parse(list.get(i).text()).isPresent()))) {
      matchFamilies(addresses, families);
    }
    if (addresses.size() > 2) {
      addresses.invalid("may only hold up to 2 values");
    }
  }

  private static void matchFamilies(ListField<FieldValue> addresses, FieldValue families) {
    if (!addresses.legacyRules() && addresses.size() > 1 && (addresses.stream().anyMatch(address -> address.is("None"))
        || addresses.stream().map(address -> IpSyntax.isV6(address.text())).distinct().count() == 1)) {
      addresses.invalid("may specify no more than one IP for each IP family");
    }
    for (var i = 0; i < Math.min(addresses.size(), families.size()); i++) {
      var address = addresses.at(i);
      if (IpSyntax.parse(address.text()).isPresent() && FAMILIES.contains(families.at(i).text())
          && IpSyntax.isV6(address.text()) != families.at(i).is("IPv6")) {
        address.invalid("expected an " + families.at(i).text() + " value as indicated by `ipFamilies[" + i + "]`");
      }
    }
  }

  static void validateUpdate(ServiceSpecField spec, ServiceSpecField before) {
    addressesUnchanged(spec, before);
    // A headless Service has no address that a family would have to match.
    if (spec.legacyRules() || !(Services.headless(spec) || Services.headless(before))) {
      familiesUnchanged(spec, before);
    }
  }

  /** The primary address is immutable; a second may be added or removed with the family policy. */
  private static void addressesUnchanged(ServiceSpecField spec, ServiceSpecField before) {
    var addresses = spec.clusterIPs();
    var first = before.clusterIPs().at(0);
    if (!first.blank() && !addresses.at(0).blank() && !addresses.at(0).is(first.text())) {
      addresses.at(0).invalid(addresses.node(), "may not change once set");
    } else if (!first.blank() && addresses.blank()) {
      addresses.at(0).invalid(JsonNodeFactory.instance.arrayNode(), "primary clusterIP can not be unset");
    }
    var second = before.clusterIPs().at(1);
    if (!second.blank() && !addresses.at(1).blank() && !addresses.at(1).is(second.text())) {
      addresses.at(1).invalid(addresses.node(), "may not change once set");
    }
  }

  private static void familiesUnchanged(ServiceSpecField spec, ServiceSpecField before) {
    for (var i = 0; i < 2; i++) {
      var family = spec.ipFamilies().at(i);
      var old = before.ipFamilies().at(i);
      if (!old.blank() && !family.blank() && !family.is(old.text())) {
        family.invalid(spec.ipFamilies().node(), "may not change once set");
      }
    }
  }
}
