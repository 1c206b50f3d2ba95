package dev.keelson.orchestrator.rules.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.rules.check.DriverNames;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.resource.v1.AllocatedDeviceStatusField;
import dev.keelson.orchestrator.rules.fields.resource.v1.AllocationResultField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceClaimConfigurationField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ResourceClaimConsumerReferenceField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ResourceClaimField;
import dev.keelson.orchestrator.rules.meta.StatusConditions;
import dev.keelson.orchestrator.rules.pod.Scheduling;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates the status of a ResourceClaim: its allocation, its consumers, and the drivers' device reports. */
final class ClaimStatuses {
  private static final int CONSUMERS_MAX = 256;
  private static final int CONDITIONS_MAX = 8;
  private static final int ADDRESSES_MAX = 16;
  private static final int INTERFACE_BYTES_MAX = 256;
  private static final int HARDWARE_ADDRESS_BYTES_MAX = 128;
  private static final Pattern SHARE_ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  private static final Pattern CIDR = Pattern.compile("([^/]+)/(\\d{1,3})");

  private ClaimStatuses() {}

  static void validateUpdate(ResourceClaimField claim, ResourceClaimField old) {
    var status = claim.status();
    var allocation = status.allocation();
    var consumers = status.reservedFor();
    Lists.keyed(consumers, CONSUMERS_MAX, ResourceClaimConsumerReferenceField::uid,
        consumer -> Stream.of(consumer.resource(), consumer.name(), consumer.uid()).forEach(Values::requiredText));
    devices(status.devices(), allocation);
    if (!consumers.blank() && !allocation.present()) {
      consumers.forbidden("may not be specified when `allocated` is not set");
    } else if (claim.metadata().deletionTimestamp().present()
        && !itemSet(old.status().reservedFor()).containsAll(itemSet(consumers))) {
      consumers.forbidden("new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set");
    }
    if (allocation.present() && old.status().allocation().present()) {
      Values.unchanged(allocation, old.status().allocation());
    } else if (allocation.present()) {
      allocation(allocation, ClaimSpecs.requestNames(claim.spec()));
    }
  }

  private static Set<JsonNode> itemSet(FieldValue list) {
    return list.node().valueStream().collect(Collectors.toSet());
  }

  private static void allocation(AllocationResultField allocation, Set<String> requests) {
    Lists.bounded(allocation.devices().results(), ClaimSpecs.ITEMS_MAX, result -> {
      ClaimSpecs.reference(result.request(), requests);
      identity(AllocatedDeviceStatusField.of(result));
      Devices.bindingConditions(result.bindingConditions(), result.bindingFailureConditions());
    });
    // The list has the configuration of both the classes and the claim.
    Lists.bounded(allocation.devices().config(), 2 * ClaimSpecs.ITEMS_MAX, config -> {
      Values.oneOf(config.source(), List.of("FromClaim", "FromClass"));
      ClaimSpecs.config(DeviceClaimConfigurationField.of(config), requests);
    });
    if (allocation.nodeSelector().present()) {
      Scheduling.nodeSelector(allocation.nodeSelector());
    }
  }

  private static void identity(AllocatedDeviceStatusField device) {
    DriverNames.check(device.driver());
    DeviceNames.pool(device.pool());
    Values.label(device.device());
    var share = device.shareID();
    if (share.present() && !SHARE_ID.matcher(share.text()).matches()) {
      share.invalid("uid must be in RFC 4122 normalized form, `xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase"
          + " hexadecimal characters");
    }
  }

  private static void devices(ListField<AllocatedDeviceStatusField> devices, AllocationResultField allocation) {
    var allocated = DeviceIds.allocated(allocation.view());
    for (var device : devices) {
      identity(device);
      if (!allocated.contains(DeviceIds.of(device.view()))) {
        device.invalid("must be an allocated device in the claim");
      }
      Lists.limit(device.conditions(), CONDITIONS_MAX);
      StatusConditions.check(device.conditions());
      if (device.data().present()) {
        ClaimSpecs.driverData(device.data());
      }
      var network = device.networkData();
      DeviceNames.maxBytes(network.interfaceName(), INTERFACE_BYTES_MAX);
      DeviceNames.maxBytes(network.hardwareAddress(), HARDWARE_ADDRESS_BYTES_MAX);
      Lists.distinct(network.ips(), ADDRESSES_MAX, ClaimStatuses::interfaceAddress);
    }
    var seen = new HashSet<String>();
    devices.stream().filter(device -> !seen.add(DeviceIds.of(device.view())))
        .forEach(device -> device.pseudoField("deviceID").duplicate(device.node()));
  }

  private static void interfaceAddress(FieldValue address) {
    var parts = CIDR.matcher(address.text());
    var canonical = parts.matches()
        ? IpSyntax.parse(parts.group(1))
            .filter(ip -> Integer.parseInt(parts.group(2)) <= Byte.SIZE * ip.getAddress().length)
            .map(ip -> IpSyntax.text(ip) + "/" + Integer.parseInt(parts.group(2)))
        : Optional.<String>empty();
    if (canonical.isEmpty()) {
      address.invalid("must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)");
    } else if (!address.is(canonical.get())) {
      address.invalid("must be in canonical form (\"" + canonical.get() + "\")");
    }
  }
}
