package dev.keelson.orchestrator.rules.device;

import com.fasterxml.jackson.databind.node.IntNode;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.MapField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.resource.v1.CounterField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceAttributeField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceCounterConsumptionField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceField;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.value.SemanticVersion;
import java.util.Set;
import java.util.stream.Stream;

/** Validates one device of a ResourceSlice. */
final class Devices {
  private static final int ENTRIES_MAX = 32;
  private static final int KEY_LENGTH_MAX = 96;
  private static final int VALUE_BYTES_MAX = 64;
  private static final int TAINTS_MAX = 16;
  private static final int CONSUMPTIONS_MAX = 2;
  private static final int BINDING_CONDITIONS_MAX = 4;

  private Devices() {}

  static void check(DeviceField device) {
    Values.label(device.name());
    var attributes = device.attributes();
    var capacities = device.capacity();
    int entries = attributes.size() + capacities.size();
    if (entries > ENTRIES_MAX) {
      device.invalid(IntNode.valueOf(entries),
          "the total number of attributes and capacities must not exceed " + ENTRIES_MAX);
    }
    for (var name : attributes.keys()) {
      var attribute = attributes.key(name).shownAs(errorPath(attributes, name));
      DeviceNames.attribute(name, attribute);
      attribute(attribute);
    }
    for (var name : capacities.keys()) {
      var capacity = capacities.key(name).shownAs(errorPath(capacities, name));
      DeviceNames.attribute(name, capacity);
      RequestPolicies.check(capacity, device.allowMultipleAllocations().flag());
    }
    Lists.bounded(device.taints(), TAINTS_MAX, Taints::taint);
    Lists.keyed(device.consumesCounters(), CONSUMPTIONS_MAX, DeviceCounterConsumptionField::counterSet,
        each -> counters(each.counterSet(), each.counters()));
    bindingConditions(device.bindingConditions(), device.bindingFailureConditions());
  }

  /** Returns the path to show in errors, which omits the middle of an overlong key. */
  private static FieldValue errorPath(FieldValue map, String key) {
    if (key.length() <= KEY_LENGTH_MAX) {
      return map.key(key);
    }
    var start = key.substring(0, KEY_LENGTH_MAX / 2 - 1) + "...";
    return map.key(start + key.substring(key.length() - KEY_LENGTH_MAX + start.length()));
  }

  private static void attribute(DeviceAttributeField attribute) {
    var version = attribute.version();
    DeviceNames.maxBytes(attribute.string(), VALUE_BYTES_MAX);
    if (version.present() && !isVersion(version.text())) {
      version.invalid("must be a string compatible with semver.org spec 2.0.0");
    }
    DeviceNames.maxBytes(version, VALUE_BYTES_MAX);
    long values = Stream.of(attribute.intValue(), attribute.bool(), attribute.string(), attribute.version())
        .filter(FieldValue::present).count();
    if (values == 0) {
      attribute.required("exactly one value must be specified");
    } else if (values > 1) {
      attribute.invalid("exactly one value must be specified");
    }
  }

  private static boolean isVersion(String text) {
    try {
      var _ = SemanticVersion.parse(text);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Checks a set of counters that a slice offers, or that a device consumes. */
  static void counters(FieldValue name, MapField<CounterField> counters) {
    Values.required(name, Values::label);
    Values.requiredText(counters);
    Lists.limit(counters, ENTRIES_MAX);
    counters.keys().forEach(key -> counters.invalidKey(key, Names.labelErrors(key)));
  }

  /** Checks the binding conditions of a device, or of its copy in an allocation. */
  static void bindingConditions(ListField<FieldValue> ready, ListField<FieldValue> failed) {
    Lists.distinct(ready, BINDING_CONDITIONS_MAX, Values::qualifiedName);
    Lists.distinct(failed, BINDING_CONDITIONS_MAX, Values::qualifiedName);
    var types = Set.copyOf(Values.texts(ready));
    failed.stream().filter(type -> types.contains(type.text()))
        .forEach(type -> type.invalid("bindingFailureConditions must not overlap with bindingConditions"));
    if (ready.blank() && !failed.blank()) {
      ready.orEmptyMap().invalid("bindingConditions are required to use bindingFailureConditions");
    } else if (failed.blank() && !ready.blank()) {
      failed.orEmptyMap().invalid("bindingFailureConditions are required to use bindingConditions");
    }
  }
}
