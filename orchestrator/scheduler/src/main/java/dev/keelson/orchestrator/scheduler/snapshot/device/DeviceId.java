package dev.keelson.orchestrator.scheduler.snapshot.device;

import com.fasterxml.jackson.databind.JsonNode;

/** Identifies a device in the cluster. */
public record DeviceId(String driver, String pool, String name) {
  /** Of an item of an allocation's results, or of a claim's {@code status.devices}. */
  public static DeviceId of(JsonNode result) {
    return new DeviceId(result.path("driver").asText(), result.path("pool").asText(), result.path("device").asText());
  }
}
