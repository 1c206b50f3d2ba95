package dev.keelson.agent.volume;

import dev.keelson.agent.csi.CsiDrivers;
import dev.keelson.agent.metrics.LabelledCounter;
import dev.keelson.agent.metrics.Timer;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts and times the setup of volumes. Thread-safe. */
final class StorageOperations {
  static final String CLAIMS = "kubernetes.io/" + ClaimVolume.KIND;
  static final String NFS = "kubernetes.io/" + Nfs.KIND;

  private static final String MOUNT = "volume_mount";

  /** Kubelet's plugin names, by the field of a volume. The runtime mounts image volumes, so they have none. */
  private static final Map<String, String> PLUGINS = Map.of(
      Volume.EMPTY_DIR_FIELD, "kubernetes.io/empty-dir", Volume.HOST_PATH_FIELD, "kubernetes.io/host-path",
      Volume.CONFIG_MAP_FIELD, "kubernetes.io/configmap", Volume.SECRET_FIELD, "kubernetes.io/secret",
      Volume.DOWNWARD_API_FIELD, "kubernetes.io/downward-api", Volume.PROJECTED_FIELD, "kubernetes.io/projected",
      Volume.PERSISTENT_VOLUME_CLAIM_FIELD, CLAIMS, Volume.EPHEMERAL_FIELD, CLAIMS);

  private final Timer durations = new Timer("storage_operation_duration_seconds", "Duration of setting up a volume.",
      CsiDrivers.BUCKETS, "operation_name", "volume_plugin", "status");
  private final LabelledCounter errors = new LabelledCounter("storage_operation_errors_total",
      "Failed attempts to set up a volume.", "operation_name", "volume_plugin");

  static Optional<String> plugin(Volume volume) {
    return PLUGINS.entrySet().stream().filter(each -> volume.json().has(each.getKey()))
        .map(Map.Entry::getValue).findAny();
  }

  void recordMount(Optional<String> plugin, boolean succeeded, Duration took) {
    plugin.ifPresent(name -> recordOperation(MOUNT, name, succeeded, took));
  }

  static String csiPlugin(String driver) {
    return "kubernetes.io/csi:" + driver;
  }

  void recordOperation(String operation, String plugin, boolean succeeded, Duration took) {
    durations.of(operation, plugin, succeeded ? "success" : "fail-unknown").add(took);
    errors.of(operation, plugin).add(succeeded ? 0 : 1);
  }

  List<Family> families() {
    return List.of(durations.family(), errors.family());
  }
}
