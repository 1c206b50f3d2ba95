package dev.keelson.orchestrator.rules.device;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.DriverNames;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceClaimConfigurationField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceConstraintField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceRequestField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceSelectorField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceSubRequestField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ExactDeviceRequestField;
import dev.keelson.orchestrator.rules.fields.resource.v1.OpaqueDeviceConfigurationField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ResourceClaimSpecField;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates the spec of a ResourceClaim: requests, constraints, and configuration for drivers. */
final class ClaimSpecs {
  static final int ITEMS_MAX = 32;

  private static final int ALTERNATIVES_MAX = 8;
  private static final int TEXT_BYTES_MAX = 10 << 10;
  private static final String ONE_OF_MESSAGE = "exactly one of `exactly` or `firstAvailable` is required";

  private ClaimSpecs() {}

  static void check(ResourceClaimSpecField spec) {
    var devices = spec.devices();
    var names = requestNames(spec);
    Lists.keyed(devices.requests(), ITEMS_MAX, DeviceRequestField::name, ClaimSpecs::request);
    Lists.bounded(devices.constraints(), ITEMS_MAX, constraint -> constraint(constraint, names));
    Lists.bounded(devices.config(), ITEMS_MAX, config -> config(config, names));
  }

  /** Returns the name of each request, and of each of its alternatives as {@code request/alternative}. */
  static Set<String> requestNames(ResourceClaimSpecField spec) {
    var names = new HashSet<String>();
    for (var request : spec.devices().requests()) {
      var name = request.name().text();
      names.add(name);
      request.firstAvailable().forEach(each -> names.add(name + "/" + each.name().text()));
    }
    return names;
  }

  private static void request(DeviceRequestField request) {
    Values.label(request.name());
    var exactly = request.exactly();
    var alternatives = request.firstAvailable();
    Lists.keyed(alternatives, ALTERNATIVES_MAX, DeviceSubRequestField::name, alternative -> {
      Values.label(alternative.name());
      commonRequestFields(ExactDeviceRequestField.of(alternative));
    });
    if (exactly.present()) {
      commonRequestFields(exactly);
      if (!alternatives.blank()) {
        request.invalid(NullNode.getInstance(), ONE_OF_MESSAGE + ", but multiple fields are set");
      }
    } else if (alternatives.blank()) {
      request.required(ONE_OF_MESSAGE);
    }
  }

  private static void commonRequestFields(ExactDeviceRequestField exact) {
    Values.required(exact.deviceClassName(), Values::subdomain);
    selectors(exact.selectors());
    var mode = exact.allocationMode();
    var count = exact.count();
    Values.supported(mode, List.of("All", "ExactCount"));
    if (mode.is("ExactCount")) {
      Values.positive(count);
    } else if (mode.is("All") && count.number() != 0) {
      count.invalid("must not be specified when allocationMode is 'All'");
    }
    exact.tolerations().forEach(Taints::toleration);
  }

  static void selectors(ListField<DeviceSelectorField> selectors) {
    Lists.bounded(selectors, ITEMS_MAX, selector -> {
      if (!selector.cel().present()) {
        selector.cel().required("");
      }
      DeviceNames.maxBytes(selector.cel().expression(), TEXT_BYTES_MAX);
    });
  }

  private static void constraint(DeviceConstraintField constraint, Set<String> names) {
    references(constraint.requests(), names);
    var match = constraint.matchAttribute();
    var distinct = constraint.distinctAttribute();
    if (match.present() || distinct.present()) {
      DeviceNames.attributeWithDomain(match.present() ? match : distinct);
    } else if (constraint.enabled(Feature.DRA_CONSUMABLE_CAPACITY)) {
      constraint.required("exactly one of \"matchAttribute\" or \"distinctAttribute\" is required");
    } else {
      match.required("");
    }
  }

  static void config(DeviceClaimConfigurationField config, Set<String> names) {
    references(config.requests(), names);
    opaque(config.opaque());
  }

  private static void references(ListField<FieldValue> list, Set<String> names) {
    Lists.distinct(list, ITEMS_MAX, name -> reference(name, names));
  }

  static void reference(FieldValue name, Set<String> names) {
    var parts = List.of(name.text().split("/", -1));
    if (parts.size() <= 2) {
      parts.forEach(part -> Values.label(name.with(TextNode.valueOf(part))));
    }
    if (!names.contains(name.text())) {
      name.invalid("must be the name of a request in the claim or the name of a request and a subrequest separated"
          + " by '/'");
    }
  }

  static void opaque(OpaqueDeviceConfigurationField opaque) {
    if (opaque.present()) {
      DriverNames.check(opaque.driver());
      driverData(opaque.parameters());
    } else {
      opaque.required("");
    }
  }

  /** Checks a JSON object that only the driver understands. */
  static void driverData(FieldValue data) {
    if (!data.present()) {
      data.required("");
    } else if (data.node().toString().getBytes(UTF_8).length > TEXT_BYTES_MAX) {
      data.tooLong(TEXT_BYTES_MAX);
    } else if (!data.node().isObject()) {
      data.invalid("<value omitted>", "must be a valid JSON object");
    }
  }
}
