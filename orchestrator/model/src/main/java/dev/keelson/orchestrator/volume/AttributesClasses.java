package dev.keelson.orchestrator.volume;

import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import java.util.List;
import java.util.stream.Stream;

/** Reads which VolumeAttributesClasses a volume or a claim names. */
public final class AttributesClasses {
  private AttributesClasses() {}

  /** Returns the class in the spec; empty for none. */
  public static String inSpec(PersistentVolume volume) {
    return volume.spec().volumeAttributesClassName().orElse("");
  }

  public static String inSpec(PersistentVolumeClaim claim) {
    return claim.spec().volumeAttributesClassName().orElse("");
  }

  public static List<String> referenced(PersistentVolume volume) {
    return inSpec(volume).isEmpty() ? List.of() : List.of(inSpec(volume));
  }

  /** Returns the class in the spec, the volume's current class, and the target of a running modification. */
  public static List<String> referenced(PersistentVolumeClaim claim) {
    return Stream.of(inSpec(claim), claim.status().currentVolumeAttributesClassName().orElse(""),
            claim.status().modifyVolumeStatus().targetVolumeAttributesClassName())
        .filter(name -> !name.isEmpty()).distinct().toList();
  }
}
