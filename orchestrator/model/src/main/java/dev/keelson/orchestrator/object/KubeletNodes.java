package dev.keelson.orchestrator.object;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeSystemInfo;

/**
 * Nodes that run Kubernetes' own kubelet have no DNS server. Their service proxy sends queries to the agents of other
 * nodes, through a Service that a controller maintains.
 */
public final class KubeletNodes {
  /** The name of that Service, in kube-system. */
  public static final String DNS_SERVICE = "node-dns";
  /** The port of an agent's DNS server. Not 53, which must stay free for dnsmasq and the like. */
  public static final int DNS_PORT = 10_253;

  private KubeletNodes() {}

  /** False for an {@linkplain #isEarlierAgent earlier agent}, which does not answer other nodes. */
  public static boolean hasAgent(Node node) {
    return node.status().nodeInfo().kubeletVersion().contains("keelson");
  }

  /** False for hollow nodes, and for a node that has not reported its runtime yet. */
  public static boolean hasKubelet(Node node) {
    var nodeInfo = node.status().nodeInfo();
    return hasRuntime(nodeInfo) && !hasAgent(node) && !isEarlierAgent(nodeInfo);
  }

  /** The releases that did not report their own version all claimed to be this kubelet. */
  public static boolean isEarlierAgent(NodeSystemInfo nodeInfo) {
    return nodeInfo.kubeletVersion().equals("v1.32.0") && hasRuntime(nodeInfo);
  }

  private static boolean hasRuntime(NodeSystemInfo nodeInfo) {
    var runtime = nodeInfo.containerRuntimeVersion();
    return !runtime.isEmpty() && !runtime.startsWith("hollow:");
  }
}
