package dev.keelson.agent.volume;

import dev.keelson.agent.csi.mount.VolumeStats;
import dev.keelson.agent.linux.FileSystemSize;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the metrics for the number of volumes and the usage of claims. Thread-safe.
 *
 * <p>Capacity and free space of a local claim are those of its file system or quota, which it shares with others unless
 * its size is enforced. The usage is the claim's own. CSI drivers report all three.
 */
public final class VolumeMetrics {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeMetrics.class);

  private final VolumeStatistics volumes;
  private final ClaimUsage usage;

  /** @param executor counts the files of claims, one task at a time */
  public VolumeMetrics(Volumes volumes, InstantSource clock, Executor executor) {
    this.volumes = volumes.statistics();
    this.usage = new ClaimUsage(clock, executor);
  }

  /** Reads the volumes of these pods, which must be all pods of the node. */
  public List<Family> read(Collection<Pod> pods) {
    var totals = new HashMap<Map<String, String>, Double>();
    var claims = new HashMap<Map<String, String>, Path>();
    for (var pod : pods) {
      boolean ended = PodPhases.isTerminal(pod);
      for (var volume : UsedVolumes.all(pod)) {
        var name = volume.name();
        var csiPlugin = volumes.csi().driver(pod.uid(), name).map(StorageOperations::csiPlugin);
        csiPlugin.or(() -> volumes.plugin(pod, volume)).ifPresent(plugin -> {
          var path = csiPlugin.isPresent() ? Optional.<Path>empty() : volumes.prepared(pod, volume);
          boolean present = path.isPresent() || volumes.csi().isMounted(pod.uid(), name);
          totals.merge(state(plugin, "desired_state_of_world"), ended ? 0.0 : 1.0, Double::sum);
          totals.merge(state(plugin, "actual_state_of_world"), present ? 1.0 : 0.0, Double::sum);
          path.filter(_ -> plugin.equals(StorageOperations.CLAIMS) && !UsedVolumes.isDevice(pod, volume))
              .ifPresent(data -> claims.put(labels(pod, ClaimVolume.name(pod, volume)), data));
        });
      }
    }
    var families = new ArrayList<>(volumes.operations().families());
    families.add(Family.labelled("volume_manager_total_volumes", Family.Kind.GAUGE,
        "Volumes that pods need, and that are set up.", () -> totals));
    families.addAll(statistics(claims, reported(pods)));
    families.add(volumes.csi().drivers().metrics());
    return families;
  }

  private static Map<String, String> labels(Pod pod, String claim) {
    return Map.of("namespace", pod.namespace(), "persistentvolumeclaim", claim);
  }

  /** Returns what drivers and NFS servers report about claims. */
  private Map<Map<String, String>, VolumeStats> reported(Collection<Pod> pods) {
    var measured = volumes.measured(pods);
    var reported = new HashMap<Map<String, String>, VolumeStats>();
    for (var pod : pods) {
      measured.getOrDefault(pod.uid(), List.of())
          .forEach(volume -> volume.claim().ifPresent(claim -> reported.put(labels(pod, claim), volume.stats())));
    }
    return reported;
  }

  private static Map<String, String> state(String plugin, String state) {
    return Map.of("plugin_name", plugin, "state", state);
  }

  private List<Family> statistics(
      Map<Map<String, String>, Path> claims, Map<Map<String, String>, VolumeStats> reported) {
    var counted = usage.of(Set.copyOf(claims.values()));
    var spaces = new HashMap<Map<String, String>, FileSystemSize>();
    var footprints = new HashMap<Map<String, String>, Footprint>();
    claims.forEach((labels, data) -> {
      Optional.ofNullable(counted.get(data)).ifPresent(footprint -> footprints.put(labels, footprint));
      try {
        spaces.put(labels, volumes.space(data));
      } catch (IOException failed) {
        LOG.debug("Failed to read the file system statistics of {}: {}", data, failed.toString());
      }
    });
    reported.forEach((labels, stats) -> {
      var bytes = stats.bytes().orElse(VolumeStats.Amounts.UNKNOWN);
      var inodes = stats.inodes().orElse(VolumeStats.Amounts.UNKNOWN);
      spaces.put(labels, new FileSystemSize(bytes.total(), bytes.available(), inodes.total(), inodes.available()));
      footprints.put(labels, new Footprint(bytes.used(), inodes.used()));
    });
    return List.of(
        gauge("capacity_bytes", "Size of the claim's file system.", spaces, FileSystemSize::bytes),
        gauge("available_bytes", "Free space of the claim's file system.", spaces, FileSystemSize::bytesFree),
        gauge("used_bytes", "Space that the claim's files use.", footprints, Footprint::bytes),
        gauge("inodes", "Inodes of the claim's file system.", spaces, FileSystemSize::files),
        gauge("inodes_free", "Free inodes of the claim's file system.", spaces, FileSystemSize::filesFree),
        gauge("inodes_used", "Inodes that the claim's files use.", footprints, Footprint::files));
  }

  private static <T> Family gauge(String name, String help, Map<Map<String, String>, T> claims,
      ToLongFunction<T> value) {
    return Family.labelled("kubelet_volume_stats_" + name, Family.Kind.GAUGE, help, () -> claims.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> (double) value.applyAsLong(each.getValue()))));
  }
}
