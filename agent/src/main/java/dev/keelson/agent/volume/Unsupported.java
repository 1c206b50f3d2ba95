package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.orchestrator.view.View;
import java.util.Set;

/** Explains why some kinds of volumes are not supported. */
final class Unsupported {
  private static final String REMEDY =
      "; use a persistentVolumeClaim of the built-in storage class or of a CSI driver, a hostPath or an emptyDir";

  private static final Set<String> CLOUD_TYPES = Set.of("awsElasticBlockStore", "cinder", "gcePersistentDisk",
      "photonPersistentDisk", "portworxVolume", "scaleIO", "storageos", "vsphereVolume");

  private static final Set<String> DRIVER_TYPES =
      Set.of("cephfs", "fc", "flexVolume", "flocker", "glusterfs", "iscsi", "quobyte", "rbd");

  private Unsupported() {}

  static ConfigFailure failure(View volume) {
    for (var field : volume.json().properties()) {
      var kind = field.getKey();
      if (CLOUD_TYPES.contains(kind)) {
        return new ConfigFailure(kind + " volumes need a cloud provider and are not supported" + REMEDY);
      }
      if (DRIVER_TYPES.contains(kind)) {
        return new ConfigFailure(kind + " volumes need a storage driver and are not supported" + REMEDY);
      }
    }
    return new ConfigFailure("this volume type is not supported" + REMEDY);
  }
}
