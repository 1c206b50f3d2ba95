package dev.keelson.dist;

import dev.keelson.localcluster.DirectoryOption;
import dev.keelson.setup.status.Target;
import dev.keelson.setup.volumes.VolumesCommand;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code keelson volumes}, also for the cluster of {@code keelson up}. */
@Command(name = "volumes")
final class AnyClusterVolumes extends VolumesCommand {
  @Override
  protected Optional<Target.Kubeconfigs> localCluster() {
    return new DirectoryOption().find().map(cluster -> new Target.Kubeconfigs(cluster.kubeconfigs(), List.of()));
  }
}
