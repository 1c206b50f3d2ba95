package dev.keelson.orchestrator.scheduler.plugin.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceId;

/** What the drivers have reported on the devices of an allocation that must be prepared before a pod is bound. */
public enum BindingConditions {
  MET,
  PENDING,
  FAILED;

  public static BindingConditions of(JsonNode claim) {
    var state = MET;
    for (var result : claim.path("status").path("allocation").path("devices").path("results")) {
      var holding = claim.path("status").path("devices").valueStream()
          .filter(device -> DeviceId.of(device).equals(DeviceId.of(result))
              && device.path("shareID").equals(result.path("shareID")))
          .flatMap(device -> device.path("conditions").valueStream())
          .filter(condition -> condition.path("status").asText().equals("True"))
          .map(condition -> condition.path("type")).toList();
      if (result.path("bindingFailureConditions").valueStream().anyMatch(holding::contains)) {
        return FAILED;
      }
      if (!result.path("bindingConditions").valueStream().allMatch(holding::contains)) {
        state = PENDING;
      }
    }
    return state;
  }
}
