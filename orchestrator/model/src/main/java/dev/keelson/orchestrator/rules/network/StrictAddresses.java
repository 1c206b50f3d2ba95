package dev.keelson.orchestrator.rules.network;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.discovery.v1.EndpointSliceField;
import dev.keelson.orchestrator.value.IpForms;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Refuses ambiguous IP addresses and CIDRs. A value that the old object has stays valid. */
public final class StrictAddresses {
  private StrictAddresses() {}

  /** The old object is missing at creation. */
  public static void check(String kind, FieldValue object, FieldValue old) {
    boolean strict = !object.legacyRules() && object.enabled(Feature.STRICT_IP_CIDR_VALIDATION);
    if (kind.equals("EndpointSlice") && EndpointSliceField.of(object).addressType().is("IPv6")) {
      if (object.release().atLeast(Release.V1_33)) {
        ratchet(each -> AddressFields.addresses(kind, each), object, old, IpForms::nonCanonicalAddress);
      }
    } else if (strict) {
      ratchet(each -> AddressFields.addresses(kind, each), object, old, IpForms::ambiguousAddress);
      ratchet(each -> AddressFields.networks(kind, each), object, old, IpForms::ambiguousNetwork);
    }
  }

  public static void checkStatus(String kind, FieldValue object, FieldValue old) {
    if (object.enabled(Feature.STRICT_IP_CIDR_VALIDATION)) {
      ratchet(each -> AddressFields.statusAddresses(kind, each), object, old, IpForms::ambiguousAddress);
    }
  }

  private static void ratchet(Function<FieldValue, List<FieldValue>> fields, FieldValue object, FieldValue old,
      Function<String, List<String>> problems) {
    var values = fields.apply(object);
    if (!values.isEmpty()) {
      var stored = fields.apply(old).stream().map(FieldValue::text).collect(Collectors.toSet());
      values.stream().filter(value -> !stored.contains(value.text()))
          .forEach(value -> value.invalid(problems.apply(value.text().strip())));
    }
  }
}
