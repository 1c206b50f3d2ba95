package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.linux.OwnedFiles;
import java.io.IOException;
import java.nio.file.Files;

/** Removes the agent's bridge and its pods' addresses after the cluster has changed to another pod network. */
final class FormerBridge {
  private FormerBridge() {}

  /** Counts the pods on the bridge in the output of {@code ip -j addr show}. */
  static long pods(JsonNode links) {
    return links.valueStream().filter(link -> link.path("master").asText().equals(CniConfiguration.BRIDGE)
        && !link.path("ifname").asText().startsWith("keelson-test")).count();
  }

  /**
   * Removes the bridge and the address records when no pod is left. The other network's plugin detaches the pods, and
   * does not release their addresses. Once the records are gone, a bridge of that name is the other network's.
   */
  static void removeIfUnused(NetworkSettings settings, Topology topology) throws IOException, InterruptedException {
    var addresses = settings.addressStores().resolve(CniConfiguration.NETWORK);
    if (!Files.isDirectory(addresses) || pods(topology.links()) > 0) {
      return;
    }
    if (topology.link(CniConfiguration.BRIDGE).isPresent()) {
      settings.tools().run("ip", "link", "del", CniConfiguration.BRIDGE);
    }
    for (var file : OwnedFiles.entries(addresses)) {
      Files.deleteIfExists(file);
    }
    Files.deleteIfExists(addresses);
  }
}
