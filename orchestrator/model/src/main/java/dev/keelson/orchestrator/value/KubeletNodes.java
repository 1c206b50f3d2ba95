package dev.keelson.orchestrator.value;

import com.fasterxml.jackson.databind.JsonNode;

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
  public static boolean hasAgent(JsonNode node) {
    return node.path("status").path("nodeInfo").path("kubeletVersion").asText().contains("keelson");
  }

  /** False for hollow nodes, and for a node that has not reported its runtime yet. */
  public static boolean hasKubelet(JsonNode node) {
    var nodeInfo = node.path("status").path("nodeInfo");
    return hasRuntime(nodeInfo) && !hasAgent(node) && !isEarlierAgent(nodeInfo);
  }

  /** The releases that did not report their own version all claimed to be this kubelet. */
  public static boolean isEarlierAgent(JsonNode nodeInfo) {
    return nodeInfo.path("kubeletVersion").asText().equals("v1.32.0") && hasRuntime(nodeInfo);
  }

  private static boolean hasRuntime(JsonNode nodeInfo) {
    var runtime = nodeInfo.path("containerRuntimeVersion").asText();
    return !runtime.isEmpty() && !runtime.startsWith("hollow:");
  }
}
