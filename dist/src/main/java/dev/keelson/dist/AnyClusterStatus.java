package dev.keelson.dist;

import dev.keelson.localcluster.DirectoryOption;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.setup.status.StatusCommand;
import dev.keelson.setup.status.Target;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code keelson status}, also for the cluster of {@code keelson up}. */
@Command(name = "status")
final class AnyClusterStatus extends StatusCommand {
  @Mixin
  DirectoryOption directory = new DirectoryOption();

  @Override
  protected Optional<Target.Kubeconfigs> localCluster() {
    return (isLocalClusterNamed() ? Optional.of(directory.require()) : directory.find()).map(AnyClusterStatus::target);
  }

  @Override
  protected boolean isLocalClusterNamed() {
    return directory.given().isPresent();
  }

  private static Target.Kubeconfigs target(LocalCluster cluster) {
    var stopped = cluster.nodes().stream().filter(node -> !node.isRunning()).map(LocalCluster.Node::name).toList();
    return new Target.Kubeconfigs(cluster.kubeconfigs(), stopped.isEmpty() ? List.of() : List.of(
        "Stopped in the local cluster: " + String.join(", ", stopped) + "; \"keelson up\" starts them."));
  }
}
