package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.metrics.Counts;
import dev.keelson.agent.metrics.Timer;
import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts and times the setup of volumes. Any thread. */
final class StorageOperations {
  static final String CLAIMS = "kubernetes.io/" + Claim.KIND;

  private static final String MOUNT = "volume_mount";

  /** Kubelet's names, by the field of a volume. The container runtime mounts image volumes, so they have none. */
  private static final Map<String, String> PLUGINS = Map.of(
      "emptyDir", "kubernetes.io/empty-dir", "hostPath", "kubernetes.io/host-path",
      "configMap", "kubernetes.io/configmap", "secret", "kubernetes.io/secret",
      "downwardAPI", "kubernetes.io/downward-api", "projected", "kubernetes.io/projected",
      "persistentVolumeClaim", CLAIMS, "ephemeral", CLAIMS);

  private final Timer durations = new Timer("storage_operation_duration_seconds", "Duration of setting up a volume.",
      List.of(0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 15.0, 25.0, 50.0, 120.0, 300.0, 600.0),
      "operation_name", "volume_plugin", "status");
  private final Counts errors = new Counts("storage_operation_errors_total", "Failed attempts to set up a volume.",
      "operation_name", "volume_plugin");

  static Optional<String> plugin(JsonNode volume) {
    return PLUGINS.entrySet().stream().filter(each -> volume.has(each.getKey())).map(Map.Entry::getValue).findAny();
  }

  void mounted(JsonNode volume, boolean succeeded, Duration took) {
    plugin(volume).ifPresent(plugin -> {
      durations.of(MOUNT, plugin, succeeded ? "success" : "fail-unknown").add(took);
      errors.of(MOUNT, plugin).add(succeeded ? 0 : 1);
    });
  }

  List<Family> families() {
    return List.of(durations.family(), errors.family());
  }
}
