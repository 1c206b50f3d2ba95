package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** With {@code --failover=fast}, a dead machine loses its stateless pods, and a machine that answers keeps them. */
abstract class FastFailoverCases {
  private static final String PODS =
      "kubectl get pods -o jsonpath='{.items[*].metadata.uid} {.items[*].metadata.deletionTimestamp}'";
  private static final String LOSSES = "kubectl get events -A --field-selector=reason=MachineLost"
      + " -o jsonpath='{.items[*].message} {.items[*].count}'";

  private final ThreeNodes nodes;
  private final MachineFaults faults;

  FastFailoverCases(ThreeNodes nodes, MachineFaults faults) {
    this.nodes = nodes;
    this.faults = faults;
  }

  @Test
  void a_dead_machine_loses_its_endpoints_and_the_pods_without_a_toleration_of_their_own() {
    deploy("moves", "node3", "");
    deploy("waits", "node3",
        "{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}");
    var waiting = nodes.succeeds(PODS + " -l app=waits");
    faults.kill(3);
    nodes.until("", endpoints("waits"));
    assertEquals("MachineLost", nodes.succeeds(readyReason("node3")));
    nodes.until("1", endpoints("moves") + " | grep -cx 'node[12]'");
    nodes.untilContains("pod/moves-", "kubectl get events --field-selector=reason=MachineLostEviction");
    faults.restart();
    nodes.until("node3", endpoints("waits"));
    assertEquals(waiting, nodes.succeeds(PODS + " -l app=waits"));
  }

  @Test
  void a_machine_that_shuts_down_hands_over_its_pods_and_roles_while_its_server_still_runs() {
    var holder = "kubectl -n kube-system get lease kube-controller-manager -o jsonpath='{.spec.holderIdentity}'";
    var before = nodes.succeeds(holder);
    int leader = Integer.parseInt(before.replaceFirst(".*_m(\\d)_.*", "$1"));
    deploy("moves", "node" + leader, "");
    faults.shutDownAndReturn(leader);
    nodes.untilContains("pod/moves-", "kubectl get events --field-selector=reason=NodeShutdownEviction");
    nodes.until("1", endpoints("moves") + " | wc -w");
    assertNotEquals(before, nodes.succeeds(holder));
  }

  @Test
  void an_agent_that_restarts_stalls_or_loses_the_api_gets_the_timing_of_kubernetes() {
    deploy("stalled", "node2", "");
    deploy("isolated", "node3", "");
    var before = nodes.succeeds(PODS + " && " + LOSSES);
    faults.freezeAgent(2);
    var port = nodes.succeeds("kubectl get endpointslice kubernetes -o jsonpath='{.ports[0].port}'");
    nodes.succeeds("./dev node 3 nft 'add table inet no_api; add chain inet no_api out { type filter hook output"
        + " priority 0; }; add rule inet no_api out tcp dport " + port + " drop'");
    try {
      faults.killAgent(3);
      nodes.until("NodeStatusUnknown", readyReason("node2"));
      nodes.until("NodeStatusUnknown", readyReason("node3"));
      nodes.until("", endpoints("isolated"));
      startClient(3, "isolated");
    } finally {
      nodes.succeeds("./dev node 3 nft delete table inet no_api");
    }
    faults.thawAgent(2);
    nodes.until("node2", endpoints("stalled"));
    nodes.until("node3", endpoints("isolated"));
    assertEquals("served\n", stopClient(3), "the node's own requests, while it corrected the status of its pod");
    assertEquals(before, nodes.succeeds(PODS + " && " + LOSSES));
  }

  /** Requests the Service from a node, again and again. It ends by itself after five minutes. */
  private void startClient(int node, String service) {
    nodes.succeeds("""
        address=$(kubectl get service %2$s -o jsonpath='{.spec.clusterIP}')
        ./dev node %1$d sh -c "touch /run/client.on; setsid -f timeout 300 sh -c 'while [ -e /run/client.on ]; do
          curl -sS -m 20 -o /dev/null $address && echo served; sleep 0.02; done' >/run/client.log 2>&1 </dev/null\""""
        .formatted(node, service));
    nodes.untilContains("served", "./dev node " + node + " cat /run/client.log");
  }

  /** Returns the different results of the requests. */
  private String stopClient(int node) {
    return nodes.succeeds("./dev node " + node + " sh -c 'rm /run/client.on; sort -u /run/client.log'");
  }

  @Test
  void nothing_moves_while_all_cores_are_saturated() {
    saturate(20);
  }

  @Test
  @Tag("soak")
  @Timeout(1_200)
  void nothing_moves_while_all_cores_are_saturated_for_ten_minutes() {
    saturate(600);
  }

  private void saturate(int seconds) {
    List.of("node1", "node2", "node3").forEach(node -> deploy("on-" + node, node, ""));
    var before = nodes.succeeds(PODS + " && " + LOSSES);
    nodes.succeeds("for _ in $(seq $((4 * $(nproc)))); do timeout " + seconds + " sha256sum /dev/zero & done; wait");
    assertEquals(before, nodes.succeeds(PODS + " && " + LOSSES));
  }

  private void deploy(String name, String node, String toleration) {
    nodes.succeeds("""
        kubectl apply -f - <<'END' && kubectl expose deployment %1$s --port=80 && kubectl rollout status deploy/%1$s
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: %1$s}
        spec:
          selector: {matchLabels: {app: %1$s}}
          template:
            metadata: {labels: {app: %1$s}}
            spec:
              terminationGracePeriodSeconds: 1
              tolerations: [%3$s]
              containers: [{name: c, image: busybox, imagePullPolicy: IfNotPresent, command: [httpd, -f]}]
              affinity:
                nodeAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                  - {weight: 100, preference: {matchFields: [{key: metadata.name, operator: In, values: [%2$s]}]}}
        END""".formatted(name, node, toleration));
    nodes.until(node, endpoints(name));
  }

  /** Prints the nodes of the ready endpoints. */
  private static String endpoints(String service) {
    return "kubectl get endpoints " + service + " -o jsonpath='{.subsets[*].addresses[*].nodeName}'";
  }

  private static String readyReason(String node) {
    return "kubectl get node " + node + " -o jsonpath='{.status.conditions[?(@.type==\"Ready\")].reason}'";
  }
}
