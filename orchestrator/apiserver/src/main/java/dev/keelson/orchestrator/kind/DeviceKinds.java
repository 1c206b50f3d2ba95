package dev.keelson.orchestrator.kind;

import static dev.keelson.orchestrator.kind.BuiltInKind.NO_DEFAULTS;
import static dev.keelson.orchestrator.kind.BuiltInKind.kind;
import static dev.keelson.orchestrator.selector.SelectableFields.NAMES;

import dev.keelson.orchestrator.defaults.DeviceDefaults;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.device.DeviceIds;
import dev.keelson.orchestrator.rules.device.DeviceRules;
import dev.keelson.orchestrator.selector.SelectableFields;
import dev.keelson.orchestrator.table.DeviceColumns;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimTemplate;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import java.util.List;

/** The kinds of dynamic resource allocation. */
final class DeviceKinds {
  static final List<BuiltInKind> ALL = List.of(
      kind(DeviceClass.TYPE, DeviceDefaults::deviceClass, DeviceRules.DEVICE_CLASS,
          NAMES, DeviceColumns.NAME_AND_AGE,
          Strategy.of(DeviceClass.TYPE).withDropDisabled(DisabledDeviceFields::dropFromClass)
          .check(DeviceSelectors::classErrors)),
      kind(ResourceClaim.TYPE, DeviceDefaults::claim, DeviceRules.RESOURCE_CLAIM,
          NAMES, DeviceColumns.RESOURCE_CLAIM,
          Strategy.of(ResourceClaim.TYPE)
              .create(InitialStatus::empty)
              .withDropDisabled(DisabledDeviceFields::dropFromClaim)
              .check(DeviceSelectors::claimErrors)),
      kind(ResourceClaimTemplate.TYPE, DeviceDefaults::template, DeviceRules.RESOURCE_CLAIM_TEMPLATE,
          NAMES, DeviceColumns.NAME_AND_AGE,
          Strategy.of(ResourceClaimTemplate.TYPE)
              .withDropDisabled(DisabledDeviceFields::dropFromTemplate)
              .check(DeviceSelectors::templateErrors)),
      kind(ResourceSlice.TYPE, NO_DEFAULTS, DeviceRules.RESOURCE_SLICE,
          SelectableFields.of("spec.nodeName", "spec.driver"), DeviceColumns.RESOURCE_SLICE,
          Strategy.of(ResourceSlice.TYPE).withDropDisabled(DisabledDeviceFields::dropFromSlice)));

  private DeviceKinds() {}

  /** Drops the status of deallocated devices, so that the client that deallocates need not know that field. */
  static void prepareClaimStatus(ResourceClaim claim, ResourceClaim old, Release release) {
    if (release.atLeast(Release.V1_35)) {
      DisabledDeviceFields.dropFromClaimStatus(claim, old, release);
      dropStaleReports(claim, old);
    } else {
      dropStaleReports(claim, old);
      DisabledDeviceFields.dropFromClaimStatus(claim, old, release);
    }
  }

  private static void dropStaleReports(ResourceClaim claim, ResourceClaim old) {
    var status = claim.editStatus();
    var before = DeviceIds.allocated(old.status().allocation());
    var now = DeviceIds.allocated(status.allocation());
    status.devices().removeIf(report -> before.contains(DeviceIds.of(report)) && !now.contains(DeviceIds.of(report)));
    if (status.devices().isEmpty()) {
      status.removeDevices();
    }
  }
}
