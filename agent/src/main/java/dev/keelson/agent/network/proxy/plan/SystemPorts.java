package dev.keelson.agent.network.proxy.plan;

import java.util.Set;

/** The ports at which the cluster's own programs listen on nodes. */
public final class SystemPorts {
  /** TCP ports of every agent, besides its API: the proxy's status, DNS, the proxy's health. */
  public static final Set<Integer> AGENT = Set.of(10_249, 10_253, 10_256);
  /** The usual TCP ports of servers: the store's clients, peers and metrics, the API, controllers and scheduler. */
  public static final Set<Integer> SERVER = Set.of(2379, 2380, 2381, 6443, 10_257, 10_259);
  /** The UDP ports of the tunnels between nodes: VXLAN and WireGuard. */
  public static final Set<Integer> TUNNELS = Set.of(8472, 8473);

  private static final int SSH = 22;
  private static final int AGENT_API = 10_250;

  private SystemPorts() {}

  /** Whether a node may need this port, whichever programs it runs. */
  static boolean contains(String protocol, int port) {
    return protocol.equals("udp") ? TUNNELS.contains(port)
        : protocol.equals("tcp") && (port == SSH || port == AGENT_API || AGENT.contains(port) || SERVER.contains(port));
  }
}
