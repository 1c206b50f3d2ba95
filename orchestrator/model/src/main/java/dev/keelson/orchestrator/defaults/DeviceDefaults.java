package dev.keelson.orchestrator.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The defaults of the kinds of dynamic resource allocation. */
public final class DeviceDefaults {
  private DeviceDefaults() {}

  public static void deviceClass(ObjectNode deviceClass) {
    Fill.struct(deviceClass, "spec");
  }

  public static void claim(ObjectNode claim) {
    spec(claim);
    Fill.in(Fill.struct(claim, "status"), "allocation", allocation ->
        Fill.each(allocation.path("devices"), "results", DeviceDefaults::tolerations));
  }

  public static void template(ObjectNode template) {
    spec(Fill.struct(template, "spec"));
  }

  private static void spec(ObjectNode owner) {
    Fill.each(Fill.struct(Fill.struct(owner, "spec"), "devices"), "requests", request -> {
      Fill.in(request, "exactly", DeviceDefaults::request);
      Fill.each(request, "firstAvailable", DeviceDefaults::request);
    });
  }

  private static void request(ObjectNode request) {
    Fill.text(request, "allocationMode", "ExactCount");
    if (request.path("allocationMode").asText().equals("ExactCount")) {
      Fill.numberOverZero(request, "count", 1);
    }
    tolerations(request);
  }

  private static void tolerations(ObjectNode owner) {
    Fill.each(owner, "tolerations", toleration -> Fill.text(toleration, "operator", "Equal"));
  }
}
