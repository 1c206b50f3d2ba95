package dev.keelson.orchestrator.object;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeSystemInfo;

/**
 * Recognizes nodes that run Kubernetes' own kubelet, and so have no DNS server. Their service proxy sends queries to
 * the agents of other nodes, through a Service that a controller maintains.
 */
public final class KubeletNodes {
  /** The name of the Service in kube-system through which pods reach the agents' DNS servers. */
  public static final String DNS_SERVICE = "node-dns";
  /** The port of an agent's DNS server. Not 53, which must stay free for dnsmasq and the like. */
  public static final int DNS_PORT = 10_253;

  private KubeletNodes() {}

  /**
   * Whether the node runs an agent that serves DNS to other nodes, unlike an {@linkplain #isEarlierAgent earlier one}.
   */
  public static boolean hasAgent(Node node) {
    return node.status().nodeInfo().kubeletVersion().contains("keelson");
  }

  /** Whether the node runs kubelet. False for a hollow node, and for one that has not reported its runtime yet. */
  public static boolean hasKubelet(Node node) {
    var nodeInfo = node.status().nodeInfo();
    return hasRuntime(nodeInfo) && !hasAgent(node) && !isEarlierAgent(nodeInfo);
  }

  /** Whether the node runs an early Keelson release, all of which reported kubelet v1.32.0. */
  public static boolean isEarlierAgent(NodeSystemInfo nodeInfo) {
    return nodeInfo.kubeletVersion().equals("v1.32.0") && hasRuntime(nodeInfo);
  }

  private static boolean hasRuntime(NodeSystemInfo nodeInfo) {
    var runtime = nodeInfo.containerRuntimeVersion();
    return !runtime.isEmpty() && !runtime.startsWith("hollow:");
  }
}
