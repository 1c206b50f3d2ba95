package dev.keelson.commands.images;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.DirectoryOption;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.localcluster.images.ImageTarget;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.machine.MachineLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Chooses where images go: the local cluster, or the node of this machine. */
final class Targets {
  private Targets() {}

  /** Prefers a named or running local cluster, then this machine's node, then a stopped local cluster. */
  static Optional<ImageTarget> find(DirectoryOption directory) {
    if (directory.given().isPresent()) {
      return Optional.of(ImageTarget.of(directory.require()));
    }
    Optional<ImageTarget> machine = isLocalClusterInUse(directory) ? Optional.empty() : machine(MachineLayout.SYSTEM);
    return machine.or(() -> directory.find().filter(LocalCluster::hasContainers).map(ImageTarget::of));
  }

  static boolean isLocalClusterInUse(DirectoryOption directory) {
    return directory.given().isPresent() || !System.getenv().getOrDefault("KEELSON_RUN", "").isEmpty()
        || directory.find().stream().flatMap(found -> found.nodes().stream()).anyMatch(LocalCluster.Node::isRunning);
  }

  static ImageTarget require(DirectoryOption directory) {
    // For a cluster of hollow nodes, ImageTarget.of throws an error that explains why it takes no images.
    return find(directory).or(() -> directory.find().map(ImageTarget::of)).orElseThrow(() -> new UserError(
        "this machine has neither a local cluster nor a node: run \"sudo keelson up\" or \"sudo keelson init\" first"));
  }

  static Optional<ImageTarget> machine(MachineLayout layout) {
    var config = MachineConfig.read(layout);
    var data = config.agent("data-dir").map(Path::of).orElse(layout.agentData());
    var archives = config.agent("image-dir").map(Path::of).orElse(data.resolve("images"));
    return Files.isDirectory(data) ? Optional.of(ImageTarget.ofMachine(data, archives)) : Optional.empty();
  }
}
