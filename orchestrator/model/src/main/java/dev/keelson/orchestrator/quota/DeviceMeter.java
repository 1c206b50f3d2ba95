package dev.keelson.orchestrator.quota;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.value.Quantity;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts ResourceClaims, and the devices of each class that they may get at most. */
final class DeviceMeter implements Meter {
  static final String RESOURCE = "resourceclaims.resource.k8s.io";

  private static final String COUNT = "count/" + RESOURCE;
  private static final String OF_CLASS = ".deviceclass.resource.k8s.io/devices";
  /** A request for all devices may fill a whole allocation. */
  private static final long ALL = 32;

  @Override
  public Amounts usage(JsonNode claim) {
    var amounts = new HashMap<String, Quantity>();
    amounts.put(COUNT, ObjectMeter.ONE);
    for (var request : claim.path("spec").path("devices").path("requests")) {
      // Only one of a request's alternatives is allocated.
      var most = new HashMap<String, Long>();
      for (var each : request.has("exactly") ? List.of(request.path("exactly")) : request.path("firstAvailable")) {
        most.merge(each.path("deviceClassName").asText() + OF_CLASS,
            each.path("allocationMode").asText().equals("All") ? ALL : each.path("count").asLong(), Math::max);
      }
      most.forEach((name, count) -> amounts.merge(name, Quantity.parse(count.toString()), Quantity::plus));
    }
    return new Amounts(amounts);
  }

  @Override
  public Set<String> covered(Set<String> hard) {
    return hard.stream().filter(name -> name.equals(COUNT) || name.endsWith(OF_CLASS)).collect(Collectors.toSet());
  }
}
