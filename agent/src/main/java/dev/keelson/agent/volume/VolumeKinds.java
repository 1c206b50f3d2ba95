package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/** The supported types of volumes, by the field that selects them in a pod's spec. */
final class VolumeKinds {
  private final Map<String, VolumeKind> kinds = new HashMap<>();

  VolumeKinds(Projection projection, Mounting mounting, long memoryBytes, InstantSource clock, Nfs nfs,
      DriverVolume driverVolume, ClaimVolume claim) {
    kinds.put(Volume.EMPTY_DIR_FIELD, new EmptyDir(mounting, memoryBytes));
    kinds.put(Volume.HOST_PATH_FIELD, new HostPath());
    kinds.put(Volume.CONFIG_MAP_FIELD, new ProjectedVolume("configmap", projection, mounting, clock));
    kinds.put(Volume.SECRET_FIELD, new ProjectedVolume("secret", projection, mounting, clock));
    kinds.put(Volume.DOWNWARD_API_FIELD, new ProjectedVolume("downward-api", projection, mounting, clock));
    kinds.put(Volume.PROJECTED_FIELD, new ProjectedVolume("projected", projection, mounting, clock));
    kinds.put(Volume.IMAGE_FIELD, new ImageVolume());
    kinds.put(Volume.NFS_FIELD, nfs);
    DriverVolume.TYPES.forEach(type -> kinds.put(type, driverVolume));
    kinds.put(Volume.PERSISTENT_VOLUME_CLAIM_FIELD, claim);
    kinds.put(Volume.EPHEMERAL_FIELD, claim);
  }

  VolumeKind of(Volume volume) throws ConfigFailure {
    for (var field : volume.json().properties()) {
      var kind = kinds.get(field.getKey());
      if (kind != null) {
        return kind;
      }
    }
    throw Unsupported.failure(volume);
  }
}
