package dev.keelson.orchestrator.volume;

import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import java.util.List;
import java.util.stream.Stream;

/** Reads which VolumeAttributesClasses a volume or a claim names. */
public final class AttributesClasses {
  private AttributesClasses() {}

  /** Returns the class in the spec; empty for none. */
  public static String wanted(PersistentVolume volume) {
    return volume.spec().volumeAttributesClassName().orElse("");
  }

  public static String wanted(PersistentVolumeClaim claim) {
    return claim.spec().volumeAttributesClassName().orElse("");
  }

  public static List<String> referenced(PersistentVolume volume) {
    return wanted(volume).isEmpty() ? List.of() : List.of(wanted(volume));
  }

  /** Returns the class in the spec, the volume's current class, and the target of a running modification. */
  public static List<String> referenced(PersistentVolumeClaim claim) {
    return Stream.of(wanted(claim), claim.status().currentVolumeAttributesClassName().orElse(""),
            claim.status().modifyVolumeStatus().targetVolumeAttributesClassName())
        .filter(name -> !name.isEmpty()).distinct().toList();
  }
}
