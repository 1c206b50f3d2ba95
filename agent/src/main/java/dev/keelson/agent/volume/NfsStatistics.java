package dev.keelson.agent.volume;

import dev.keelson.agent.csi.mount.StatisticsCache;
import dev.keelson.agent.csi.mount.VolumeStats;
import dev.keelson.agent.csi.mount.VolumeStats.Amounts;
import dev.keelson.agent.linux.Linux;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The usage of NFS volumes, which as in kubelet is that of the server's file system. Thread-safe. */
final class NfsStatistics {
  private static final Logger LOG = LoggerFactory.getLogger(NfsStatistics.class);

  private final Path pods;
  private final Nfs nfs;
  private final Linux linux;
  private final InstantSource clock;
  private final StatisticsCache<Key> cache;

  /** A volume, by its name in its pod. */
  record Key(String podUid, String name) {}

  NfsStatistics(Path pods, Nfs nfs, Linux linux, InstantSource clock) {
    this.pods = pods;
    this.nfs = nfs;
    this.linux = linux;
    this.clock = clock;
    // A system call that blocks would pin the carrier of a virtual thread.
    this.cache = new StatisticsCache<>(clock, query -> Threads.startPlatform("NFS statistics", query));
  }

  /** Waits a second at most. */
  Map<Key, VolumeStats> of(Collection<Pod> known) {
    var queries = new HashMap<Key, Supplier<Optional<VolumeStats>>>();
    for (var pod : known) {
      var directory = new PodDirectory(pods.resolve(pod.uid()));
      for (var volume : pod.spec().volumes()) {
        try {
          if (nfs.isMounted(directory, volume)) {
            var mountPoint = nfs.volumePath(directory, volume);
            queries.put(new Key(pod.uid(), volume.name()), () -> query(mountPoint));
          }
        } catch (IOException gone) {
          // The pod is being deleted.
        }
      }
    }
    return cache.collect(queries);
  }

  private Optional<VolumeStats> query(Path mountPoint) {
    try {
      var space = linux.space(mountPoint);
      return Optional.of(new VolumeStats(clock.instant(),
          Optional.of(new Amounts(space.bytes(), space.bytesFree(), space.bytesUsed())),
          Optional.of(new Amounts(space.files(), space.filesFree(), space.files() - space.filesFree()))));
    } catch (IOException failed) {
      LOG.debug("Failed to read the file system statistics of {}: {}", mountPoint, failed.toString());
      return Optional.empty();
    }
  }
}
