package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.resource.v1.AllocatedDeviceStatus;
import dev.keelson.orchestrator.types.resource.v1.AllocationResult;
import dev.keelson.orchestrator.types.resource.v1.Device;
import dev.keelson.orchestrator.types.resource.v1.DeviceAttribute;
import dev.keelson.orchestrator.types.resource.v1.DeviceCapacity;
import dev.keelson.orchestrator.types.resource.v1.DeviceClaim;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.DeviceClassSpec;
import dev.keelson.orchestrator.types.resource.v1.DeviceRequestAllocationResult;
import dev.keelson.orchestrator.types.resource.v1.DeviceSubRequest;
import dev.keelson.orchestrator.types.resource.v1.ExactDeviceRequest;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimTemplate;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import dev.keelson.orchestrator.types.resource.v1.ResourceSliceSpec;
import java.util.function.Function;
import java.util.stream.Stream;

/** Removes the fields of dynamic resource allocation whose feature gates are off, unless the old object uses them. */
final class DisabledDeviceFields {
  private DisabledDeviceFields() {}

  static void dropFromClass(DeviceClass deviceClass, DeviceClass old, Release release) {
    if (!release.has(Feature.DRA_EXTENDED_RESOURCE)) {
      drop(deviceClass.spec(), old.spec(), spec -> Field.of(spec, DeviceClassSpec.EXTENDED_RESOURCE_NAME_FIELD));
    }
  }

  static void dropFromSlice(ResourceSlice slice, ResourceSlice old, Release release) {
    if (!release.has(Feature.DRA_PARTITIONABLE_DEVICES)) {
      drop(slice.spec(), old.spec(), spec -> Stream.concat(
          Field.of(spec, ResourceSliceSpec.PER_DEVICE_NODE_SELECTION_FIELD, ResourceSliceSpec.SHARED_COUNTERS_FIELD),
          Field.ofEach(spec.devices().stream(), Device.CONSUMES_COUNTERS_FIELD, Device.NODE_NAME_FIELD,
              Device.NODE_SELECTOR_FIELD, Device.ALL_NODES_FIELD)));
    }
    if (!release.has(Feature.DRA_DEVICE_TAINTS)) {
      dropFromDevices(slice, old, device -> Field.of(device, Device.TAINTS_FIELD));
    }
    if (!release.has(Feature.DRA_DEVICE_BINDING_CONDITIONS)) {
      dropFromDevices(slice, old, device -> Field.of(device,
          Device.BINDS_TO_NODE_FIELD, Device.BINDING_CONDITIONS_FIELD, Device.BINDING_FAILURE_CONDITIONS_FIELD));
    }
    if (!release.has(Feature.DRA_CONSUMABLE_CAPACITY)) {
      dropFromDevices(slice, old, device -> Stream.concat(Field.of(device, Device.ALLOW_MULTIPLE_ALLOCATIONS_FIELD),
          Field.ofEach(device.capacity().values().stream(), DeviceCapacity.REQUEST_POLICY_FIELD)));
    }
    // DRANodeAllocatableResources and DRAListTypeAttributes are off in every supported release.
    dropFromDevices(slice, old,
        device -> Stream.concat(Field.of(device, Device.NODE_ALLOCATABLE_RESOURCE_MAPPINGS_FIELD),
        Field.ofEach(device.attributes().values().stream(), DeviceAttribute.INTS_FIELD, DeviceAttribute.BOOLS_FIELD,
            DeviceAttribute.STRINGS_FIELD, DeviceAttribute.VERSIONS_FIELD)));
    nullDevices(slice, release);
  }

  /** 1.34 returns null for a slice without devices; later releases omit the field. */
  static void nullDevices(ResourceSlice slice, Release release) {
    if (!release.atLeast(Release.V1_35) && slice.hasSpec() && !slice.spec().hasDevices()) {
      slice.spec().setNull(ResourceSliceSpec.DEVICES_FIELD);
    }
  }

  static void dropFromClaim(ResourceClaim claim, ResourceClaim old, Release release) {
    dropFromRequests(claim.spec().devices(), old.spec().devices(), release);
  }

  static void dropFromTemplate(ResourceClaimTemplate template, ResourceClaimTemplate old, Release release) {
    dropFromRequests(template.spec().spec().devices(), old.spec().spec().devices(), release);
  }

  private static void dropFromRequests(DeviceClaim claim, DeviceClaim old, Release release) {
    if (!release.has(Feature.DRA_CONSUMABLE_CAPACITY)) {
      drop(claim.requests(), old.requests(), requests -> requests.stream().flatMap(request -> Stream.concat(
          Field.of(request.exactly(), ExactDeviceRequest.CAPACITY_FIELD),
          Field.ofEach(request.firstAvailable().stream(), DeviceSubRequest.CAPACITY_FIELD))));
    }
  }

  static void dropFromClaimStatus(ResourceClaim claim, ResourceClaim old, Release release) {
    if (!release.has(Feature.DRA_DEVICE_BINDING_CONDITIONS)) {
      drop(claim.status().allocation(), old.status().allocation(), allocation -> Stream.concat(
          Field.of(allocation, AllocationResult.ALLOCATION_TIMESTAMP_FIELD),
          Field.ofEach(allocation.devices().results().stream(), DeviceRequestAllocationResult.BINDING_CONDITIONS_FIELD,
              DeviceRequestAllocationResult.BINDING_FAILURE_CONDITIONS_FIELD)));
    }
    if (!release.has(Feature.DRA_CONSUMABLE_CAPACITY)) {
      drop(claim.status(), old.status(), status -> Stream.concat(
          Field.ofEach(status.allocation().devices().results().stream(), DeviceRequestAllocationResult.SHARE_ID_FIELD,
              DeviceRequestAllocationResult.CONSUMED_CAPACITY_FIELD),
          Field.ofEach(status.devices().stream(), AllocatedDeviceStatus.SHARE_ID_FIELD)));
    }
  }

  private static void dropFromDevices(ResourceSlice slice, ResourceSlice old, Function<Device, Stream<Field>> fields) {
    drop(slice.spec(), old.spec(), spec -> spec.devices().stream().flatMap(fields));
  }

  /** All fields of a feature stay if the old object has any of them. */
  private static <T> void drop(T now, T old, Function<T, Stream<Field>> fields) {
    if (fields.apply(old).noneMatch(Field::isPresent)) {
      fields.apply(now).filter(Field::isPresent).forEach(Field::remove);
    }
  }
}
