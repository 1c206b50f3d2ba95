package dev.keelson.orchestrator.rules.device;

import com.fasterxml.jackson.databind.node.NullNode;
import dev.keelson.orchestrator.rules.check.DriverNames;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.resource.v1.CounterSetField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ResourceSliceSpecField;
import dev.keelson.orchestrator.rules.pod.Scheduling;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Validates the spec of a ResourceSlice: its pool, and the nodes that can reach its devices. */
final class Slices {
  private static final int DEVICES_MAX = 128;
  /** The limit if any device has taints or consumes counters. */
  private static final int ADVANCED_DEVICES_MAX = 64;
  private static final int COUNTER_SETS_MAX = 8;
  private static final String ONE_OF_SLICE =
      "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required";
  private static final String IF_PER_DEVICE = "`perDeviceNodeSelection` is set to true in the ResourceSlice spec";
  private static final String ONE_OF_DEVICE =
      "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when " + IF_PER_DEVICE;

  private Slices() {}

  static void check(ResourceSliceSpecField spec) {
    DriverNames.check(spec.driver());
    DeviceNames.pool(spec.pool().name());
    Values.positive(spec.pool().resourceSliceCount());
    if (spec.pool().generation().number() < 0) {
      spec.pool().generation().invalid("must be greater than or equal to zero");
    }
    nodeSelection(spec, ONE_OF_SLICE, ONE_OF_SLICE + ", but multiple fields are set");
    var devices = spec.devices();
    if (!devices.blank() && !spec.sharedCounters().blank()) {
      spec.invalid("", "only one of `sharedCounters` or `devices` is allowed");
    }
    boolean advanced = devices.stream()
        .anyMatch(device -> !device.taints().blank() || !device.consumesCounters().blank());
    Lists.keyed(devices, advanced ? ADVANCED_DEVICES_MAX : DEVICES_MAX, DeviceField::name, device -> {
      Devices.check(device);
      if (spec.perDeviceNodeSelection().flag()) {
        nodeSelection(ResourceSliceSpecField.of(device), ONE_OF_DEVICE, ONE_OF_DEVICE);
      } else if (Stream.of(device.nodeName(), device.nodeSelector(), device.allNodes()).anyMatch(FieldValue::present)) {
        device.invalid(NullNode.getInstance(),
            "`nodeName`, `nodeSelector` and `allNodes` can only be set if " + IF_PER_DEVICE);
      }
    });
    Lists.keyed(spec.sharedCounters(), COUNTER_SETS_MAX, CounterSetField::name,
        set -> Devices.counters(set.name(), set.counters()));
  }

  static void validateUpdate(ResourceSliceSpecField spec, ResourceSliceSpecField old) {
    Values.unchanged(spec.pool().name(), old.pool().name());
    Values.unchanged(spec.driver(), old.driver());
    Values.unchanged(spec.nodeName().orEmptyMap(), old.nodeName());
  }

  /** Checks the node selection of a slice, or of a device, which lacks only perDeviceNodeSelection. */
  private static void nodeSelection(ResourceSliceSpecField owner, String ifNone, String ifSeveral) {
    var chosen = new ArrayList<String>();
    var name = owner.nodeName();
    if (!name.blank()) {
      chosen.add("`nodeName`");
      Values.subdomain(name);
    } else if (name.present()) {
      name.invalid("must be either unset or set to a non-empty string");
    }
    var selector = owner.nodeSelector();
    if (selector.present()) {
      chosen.add("`nodeSelector`");
      Scheduling.nodeSelector(selector);
      if (selector.nodeSelectorTerms().size() != 1) {
        selector.nodeSelectorTerms().orEmptyMap().invalid("must have exactly one node selector term");
      }
    }
    for (var field : List.of(owner.allNodes(), owner.perDeviceNodeSelection())) {
      if (field.flag()) {
        chosen.add("`" + field.fieldName() + "`");
      } else if (field.present()) {
        field.invalid("must be either unset or set to true");
      }
    }
    if (chosen.isEmpty()) {
      owner.required(ifNone);
    } else if (chosen.size() > 1) {
      owner.invalid("{" + String.join(", ", chosen) + "}", ifSeveral);
    }
  }
}
