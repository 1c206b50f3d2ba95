package dev.keelson.localcluster.images;

import dev.keelson.base.UserError;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.registry.Registry;
import dev.keelson.images.registry.RegistryStorage;
import dev.keelson.localcluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The destination of loaded images: the nodes, and the registry that serves pods with the pull policy Always.
 *
 * @param storage the registry's storage; without a registry, it holds only the lock and the files of a load in progress
 */
public record ImageTarget(List<NodeImages> nodes, Mirror mirror, RegistryStorage storage) {
  /** The registry of the nodes. */
  public enum Mirror { NONE, BUILT_IN, DOCKER_REGISTRY }

  public static ImageTarget of(LocalCluster cluster) {
    if (!cluster.hasContainers()) {
      throw new UserError("the local cluster in " + cluster.directory() + " has only hollow nodes, which use no images:"
          + " remove it with \"keelson down --wipe\", and start real nodes with \"sudo keelson up\"");
    }
    var nodes = cluster.nodes().stream().map(node -> {
      var data = cluster.disk(node).resolve("lib/keelson-agent");
      return new NodeImages(node.name(), data, data.resolve("images"),
          cluster.disk(node).resolve("log/agent.log").toString(), () -> cluster.initPid(node).isPresent());
    }).toList();
    var shared = cluster.registryStorage();
    return new ImageTarget(nodes, shared.isPresent() ? Mirror.DOCKER_REGISTRY : Mirror.BUILT_IN,
        new RegistryStorage(shared.orElse(cluster.directory().resolve("images/loaded"))));
  }

  /** The node of this machine, with the agent's --data-dir and --image-dir. */
  public static ImageTarget ofMachine(Path data, Path archives) {
    var node = new NodeImages("this node", data, archives, "\"journalctl -u keelson-agent\"",
        () -> isLocked(data.resolve("lock")));
    return new ImageTarget(List.of(node), Mirror.NONE, new RegistryStorage(data.resolve("loading")));
  }

  /** Reads the kernel's list, because an attempt to take the lock could make a starting agent fail. */
  private static boolean isLocked(Path file) {
    try {
      return Files.readString(Path.of("/proc/locks")).contains(":" + Files.getAttribute(file, "unix:ino") + " ");
    } catch (IOException neverStarted) {
      return false;
    }
  }

  /** Omits the registry's host for docker-registry, which does not know which registry a node meant. */
  String repository(ImageName image) {
    return mirror == Mirror.DOCKER_REGISTRY ? image.repository() : Registry.loadedRepository(image);
  }
}
