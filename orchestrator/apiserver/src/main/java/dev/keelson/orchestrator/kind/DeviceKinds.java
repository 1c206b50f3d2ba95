package dev.keelson.orchestrator.kind;

import static dev.keelson.orchestrator.kind.BuiltInKind.kind;
import static dev.keelson.orchestrator.selector.SelectableFields.NAMES;

import dev.keelson.orchestrator.defaults.Defaults;
import dev.keelson.orchestrator.defaults.DeviceDefaults;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.selector.SelectableFields;
import dev.keelson.orchestrator.table.DeviceColumns;
import java.util.List;

/** The kinds of dynamic resource allocation. */
final class DeviceKinds {
  private static final String GROUP = "resource.k8s.io";

  static final List<BuiltInKind> ALL = List.of(
      kind(GROUP, "DeviceClass",
          DeviceDefaults::deviceClass, KindRules.NONE, NAMES, DeviceColumns.NAME_AND_AGE, Strategy.PLAIN),
      kind(GROUP, "ResourceClaim",
          DeviceDefaults::claim, KindRules.NONE, NAMES, DeviceColumns.RESOURCE_CLAIM,
          Strategy.create(FirstStatus::empty)),
      kind(GROUP, "ResourceClaimTemplate",
          DeviceDefaults::template, KindRules.NONE, NAMES, DeviceColumns.NAME_AND_AGE, Strategy.PLAIN),
      kind(GROUP, "ResourceSlice",
          Defaults.NONE, KindRules.NONE, SelectableFields.of("spec.nodeName", "spec.driver"),
          DeviceColumns.RESOURCE_SLICE, Strategy.PLAIN));

  private DeviceKinds() {}
}
