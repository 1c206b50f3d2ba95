package dev.keelson.orchestrator.volume;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/** Reads which VolumeAttributesClasses a volume or a claim names. */
public final class AttributesClasses {
  private AttributesClasses() {}

  /** That of the spec; empty for none. */
  public static String wanted(JsonNode volumeOrClaim) {
    return volumeOrClaim.path("spec").path("volumeAttributesClassName").asText("");
  }

  /** That of the spec, and for a claim also the one that its volume has now, and the one that it is changing to. */
  public static List<String> referenced(JsonNode volumeOrClaim) {
    var status = volumeOrClaim.path("status");
    return Stream.of(wanted(volumeOrClaim), status.path("currentVolumeAttributesClassName").asText(""),
            status.path("modifyVolumeStatus").path("targetVolumeAttributesClassName").asText(""))
        .filter(name -> !name.isEmpty()).distinct().toList();
  }
}
