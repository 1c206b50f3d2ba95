package dev.keelson.orchestrator.client.liveness;

import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;

/** The nodes that take part in fast failover, and the names on which their agents and the servers agree. */
public final class Machines {
  /** The reason of a dead machine's Ready condition, and of its event. */
  public static final String LOST = "MachineLost";

  /** The message of the Ready condition during a graceful node shutdown, as kubelet writes it. */
  public static final String SHUTTING_DOWN = "node is shutting down";

  /** The type of the condition with which an agent reports that a part of its node hangs or fails. */
  public static final String SELF_TEST_FAILED = "SelfTestFailed";

  /** An agent sets it to its kubelet version, so it becomes invalid when an older agent or a kubelet takes over. */
  public static final String ANNOTATION = "keelson.dev/failover-agent";

  /** {@code GET /reachability/NODE} makes an agent probe that node. */
  public static final String REACHABILITY_PATH = "reachability";

  /** The default user of the servers' client certificate for agents. */
  public static final String SERVER_USER = "kube-apiserver-kubelet-client";

  private Machines() {}

  /** The address of the node's agent; empty if the node does not take part. Behind NAT, it may be another machine's. */
  public static Optional<InetSocketAddress> endpoint(Node node) {
    var version = node.annotation(ANNOTATION);
    boolean takesPart = !version.isEmpty() && version.equals(node.status().nodeInfo().kubeletVersion());
    return takesPart && !NodeIps.isBehindNat(node) ? NodeIps.agent(node) : Optional.empty();
  }

  /** Whether the URL's host is the name or an address of the node. */
  public static boolean isHostOf(Node node, String url) {
    var host = Optional.ofNullable(URI.create(url).getHost()).orElse("").replace("[", "").replace("]", "");
    return host.equals(node.name())
        || IpSyntax.parse(host).filter(NodeIps.internal(node)::contains).isPresent();
  }

  /** Whether the servers have declared the node's machine dead, and its agent has not reported since. */
  public static boolean isLost(Node node) {
    return node.status().condition("Ready").filter(ready -> ready.reason().equals(LOST)).isPresent();
  }

  /** Whether the node's last report has announced a shutdown of its machine. */
  public static boolean isShuttingDown(Node node) {
    return node.status().condition("Ready")
        .filter(ready -> ready.status().equals("False") && ready.message().contains(SHUTTING_DOWN)).isPresent();
  }

  /** What hangs or fails on a node that is still Ready; empty if nothing does. */
  public static Optional<String> selfTestFailure(Node node) {
    return node.status().condition(SELF_TEST_FAILED).filter(failed -> failed.isTrue() && node.status().isTrue("Ready"))
        .map(NodeCondition::message);
  }

  /** Whether the scheduler already avoids the node because it reports that it is not ready. */
  public static boolean isTaintedNotReady(Node node) {
    return node.spec().taints().stream().anyMatch(taint -> taint.key().equals(Taints.NOT_READY));
  }

  public static boolean isServer(Node node) {
    return node.metadata().labels().containsKey("node-role.kubernetes.io/control-plane");
  }
}
