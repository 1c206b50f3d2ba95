package dev.keelson.agent.network.selftest;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.network.address.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The bridge to which pods are attached, as the agent's CNI configuration for {@code network} describes it. */
record PodBridge(String network, String device, int mtu, List<Network> subnets) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int DEFAULT_MTU = 1_500;

  static PodBridge read(Path configuration) throws IOException {
    var list = JSON.readTree(Files.readAllBytes(configuration));
    var bridge = list.path("plugins").path(0);
    var subnets = bridge.findValuesAsText("subnet").stream().flatMap(text -> Network.parse(text).stream()).toList();
    if (!bridge.has("bridge") || subnets.isEmpty()) {
      throw new IOException(configuration + " does not configure a bridge with a subnet");
    }
    return new PodBridge(
        list.path("name").asText(), bridge.path("bridge").asText(), bridge.path("mtu").asInt(DEFAULT_MTU), subnets);
  }
}
