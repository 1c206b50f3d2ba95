package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.orchestrator.client.ApiClient;
import java.nio.file.Path;
import java.util.OptionalInt;

/**
 * Settings of a node's pod network.
 *
 * @param nodeName the name of the Node object
 * @param configurations where container runtimes look for their networks, usually {@code /etc/cni/net.d}
 * @param state the directory for what is valid until the next boot
 * @param addressStores where the plugin host-local records the addresses of each network
 * @param tools runs programs in the node's network namespace
 * @param client a client that may annotate the node
 * @param mtuMax the value of {@code --pod-mtu}
 */
public record NetworkSettings(String nodeName, Path configurations, Path state, Path addressStores, Tools tools,
    ApiClient client, OptionalInt mtuMax) {
  static final Path ADDRESS_STORES = Path.of("/var/lib/cni/networks");
  static final Path STATE = Path.of("/run/keelson/network");
  private static final Path FOREIGN_PLUGINS = Path.of("/opt/cni/bin");

  /** Returns the settings for this machine. */
  public static NetworkSettings of(String nodeName, Path configurations, ApiClient client, OptionalInt mtuMax) {
    return new NetworkSettings(nodeName, configurations, STATE, ADDRESS_STORES, Tools.HOST, client, mtuMax);
  }

  public CniDirectories directories() {
    return new CniDirectories(configurations, FOREIGN_PLUGINS, state);
  }
}
