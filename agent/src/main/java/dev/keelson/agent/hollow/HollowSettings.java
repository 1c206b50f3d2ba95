package dev.keelson.agent.hollow;

import dev.keelson.agent.node.NodeInfo.Machine;
import dev.keelson.orchestrator.release.Release;
import java.util.Map;

/**
 * Settings of hollow nodes.
 *
 * @param prefix the start of each node's name, before its number
 * @param capacity the resources of each node
 * @param events whether nodes record events
 * @param inFlightMax the maximum number of concurrent API requests
 */
public record HollowSettings(
    int nodes, String prefix, Map<String, String> capacity, Latency latency, boolean events, int inFlightMax) {
  static final Machine MACHINE =
      new Machine("amd64", "6.1.0-hollow", "Keelson hollow node", "hollow://0.1.0", "v" + Release.LATEST + ".0");

  public HollowSettings {
    capacity = Map.copyOf(capacity);
  }
}
