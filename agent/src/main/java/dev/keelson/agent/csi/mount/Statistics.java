package dev.keelson.agent.csi.mount;

import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.proto.NodeGetVolumeStatsRequest;
import dev.keelson.agent.csi.proto.NodeGrpc;
import dev.keelson.agent.csi.proto.NodeServiceCapability.RPC;
import dev.keelson.agent.csi.proto.VolumeUsage;
import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queries drivers for the usage of their volumes. Thread-safe; each query runs on a thread "volume statistics". */
final class Statistics {
  private static final Logger LOG = LoggerFactory.getLogger(Statistics.class);

  private final MountContext services;
  private final StatisticsCache<Publication> cache;

  Statistics(MountContext services) {
    this.services = services;
    this.cache = new StatisticsCache<>(services.clock(), query -> Threads.start("volume statistics", query));
  }

  /** Returns the latest results for these volumes, and forgets all others. */
  Map<Publication, VolumeStats> collect(Collection<PodVolume> volumes) {
    var queries = new HashMap<Publication, Supplier<Optional<VolumeStats>>>();
    volumes.forEach(volume -> queries.put(volume.publication(), () -> query(volume)));
    return cache.collect(queries);
  }

  private Optional<VolumeStats> query(PodVolume volume) {
    var publication = volume.publication();
    try (var driver = services.drivers().connect(publication.volume().driver(), volume.migrated())) {
      if (driver.hasCapability(RPC.Type.GET_VOLUME_STATS)) {
        var request = NodeGetVolumeStatsRequest.newBuilder().setVolumeId(publication.volume().handle())
            .setVolumePath(services.layout().targetForDriver(publication));
        if (!volume.ephemeral() && driver.hasCapability(RPC.Type.STAGE_UNSTAGE_VOLUME)) {
          request.setStagingTargetPath(services.layout().target(publication.staging()).toString());
        }
        var usage = driver.call(NodeGrpc.getNodeGetVolumeStatsMethod(), request.build()).getUsageList();
        return Optional.of(new VolumeStats(services.clock().instant(), amounts(usage, VolumeUsage.Unit.BYTES),
            amounts(usage, VolumeUsage.Unit.INODES)));
      }
    } catch (CsiFailure | IOException failed) {
      LOG.debug("Failed to get the statistics of volume {}: {}", publication.name(), failed.getMessage());
    }
    return Optional.empty();
  }

  private static Optional<VolumeStats.Amounts> amounts(List<VolumeUsage> usage, VolumeUsage.Unit unit) {
    return usage.stream().filter(each -> each.getUnit() == unit).findFirst()
        .map(each -> new VolumeStats.Amounts(each.getTotal(), each.getAvailable(), each.getUsed()));
  }
}
