package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Mounting;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/** The supported types of volumes, by the field that selects them in a pod's spec. */
final class VolumeKinds {
  private final Map<String, VolumeKind> kinds = new HashMap<>();

  VolumeKinds(Projection projection, Mounting mounting, long memoryBytes, InstantSource clock, Nfs nfs,
      DriverVolume ofDrivers, Claim claim) {
    kinds.put("emptyDir", new EmptyDir(mounting, memoryBytes));
    kinds.put("hostPath", new HostPath());
    kinds.put("configMap", new WrittenFiles("configmap", projection, mounting, clock));
    kinds.put("secret", new WrittenFiles("secret", projection, mounting, clock));
    kinds.put("downwardAPI", new WrittenFiles("downward-api", projection, mounting, clock));
    kinds.put("projected", new WrittenFiles("projected", projection, mounting, clock));
    kinds.put("image", new ImageVolume());
    kinds.put("nfs", nfs);
    DriverVolume.TYPES.forEach(type -> kinds.put(type, ofDrivers));
    kinds.put("persistentVolumeClaim", claim);
    kinds.put("ephemeral", claim);
  }

  VolumeKind of(JsonNode volume) throws ConfigFailure {
    for (var field : volume.properties()) {
      var kind = kinds.get(field.getKey());
      if (kind != null) {
        return kind;
      }
    }
    throw Unsupported.kind(volume);
  }
}
