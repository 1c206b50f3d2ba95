package dev.keelson.orchestrator.volume;

import dev.keelson.orchestrator.types.core.v1.Volume;

/** Classifies the items of a pod's {@code spec.volumes}. */
public final class VolumeSources {
  private VolumeSources() {}

  /** Whether the node creates it for this pod alone, so that a second instance of the pod shares nothing with it. */
  public static boolean isPrivate(Volume volume) {
    return volume.hasEmptyDir() || volume.hasConfigMap() || volume.hasSecret() || volume.hasDownwardAPI()
        || volume.hasProjected() || volume.hasImage();
  }
}
