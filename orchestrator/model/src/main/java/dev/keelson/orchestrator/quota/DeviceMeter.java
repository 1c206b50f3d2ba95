package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.resource.v1.DeviceAllocationMode;
import dev.keelson.orchestrator.types.resource.v1.DeviceSubRequest;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.value.Quantity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts ResourceClaims, and the devices of each class that they may get at most. */
final class DeviceMeter implements Meter {
  static final String RESOURCE = "resourceclaims.resource.k8s.io";

  private static final String COUNT = "count/" + RESOURCE;
  private static final String CLASS_SUFFIX = ".deviceclass.resource.k8s.io/devices";
  /** A request for all devices may fill a whole allocation. */
  private static final long DEVICES_MAX = 32;

  private final DeviceClaimLookup lookup;
  private final PodMeter pods;

  DeviceMeter(DeviceClaimLookup lookup, PodMeter pods) {
    this.lookup = lookup;
    this.pods = pods;
  }

  @Override
  public Amounts usage(ApiObject object) {
    var claim = ResourceClaim.of(object.json());
    var amounts = new HashMap<String, Quantity>();
    amounts.put(COUNT, ObjectMeter.ONE);
    for (var request : claim.spec().devices().requests()) {
      // Only one of a request's alternatives is allocated.
      var most = new HashMap<String, Long>();
      var alternatives =
          request.hasExactly() ? List.of(DeviceSubRequest.of(request.exactly().json())) : request.firstAvailable();
      for (var each : alternatives) {
        long devices = each.allocationMode() == DeviceAllocationMode.ALL ? DEVICES_MAX : each.count();
        names(each.deviceClassName()).forEach(name -> most.merge(name, devices, Math::max));
      }
      most.forEach((name, count) -> amounts.merge(name, Quantity.parse(count.toString()), Quantity::plus));
    }
    return new Amounts(amounts).excess(lookup.servedPod().apply(claim).map(pods::usage).orElse(Amounts.NONE));
  }

  /** All names under which a quota can limit the devices of a class. */
  private List<String> names(String deviceClass) {
    var names = new ArrayList<String>();
    names.add(deviceClass + CLASS_SUFFIX);
    names.add(PodMeter.REQUESTS + PodClaims.CLASS_RESOURCE + deviceClass);
    lookup.deviceClass().apply(deviceClass).flatMap(found -> found.spec().extendedResourceName())
        .filter(name -> !name.isEmpty()).ifPresent(name -> names.add(PodMeter.REQUESTS + name));
    return names;
  }

  @Override
  public Set<String> covered(Set<String> hard) {
    return hard.stream().filter(name -> name.equals(COUNT) || name.endsWith(CLASS_SUFFIX)
        || PodMeter.limitsExtended(name)).collect(Collectors.toSet());
  }
}
