package dev.keelson.agent.network.podnetwork;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;

/** Preserves the CNI plugins that installers, such as Istio's and Linkerd's, append to the agent's configuration. */
final class ChainedPlugins {
  private static final ObjectMapper JSON = new ObjectMapper();

  private ChainedPlugins() {}

  /** Returns the agent's configuration, followed by the plugins of other types that the existing file has. */
  static byte[] keep(byte[] configuration, byte[] existing) {
    var wanted = parse(configuration);
    var found = parse(existing);
    if (!(wanted.path("plugins") instanceof ArrayNode plugins)) {
      return configuration;
    }
    var own = plugins.valueStream().map(plugin -> plugin.path("type")).toList();
    plugins.addAll(found.path("plugins").valueStream()
        .filter(plugin -> plugin.path("type").isTextual() && !own.contains(plugin.path("type"))).toList());
    // Installers write the file again whenever it changes, so their formatting must stay.
    return wanted.equals(found) ? existing : (wanted.toPrettyString() + "\n").getBytes(UTF_8);
  }

  private static JsonNode parse(byte[] text) {
    try {
      return JSON.readTree(text);
    } catch (IOException damaged) {
      return JSON.missingNode();
    }
  }
}
