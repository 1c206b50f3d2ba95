package dev.keelson.acceptance.localcluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Ran;
import org.junit.jupiter.api.Test;

/** {@code keelson up}, {@code ssh} and {@code ip} on nodes that run. They find them by KEELSON_RUN. */
abstract class CommandCases {
  private static final String KEELSON =
      "KEELSON_JAVA_HOME=" + System.getProperty("java.home") + " dist/target/keelson/bin/keelson ";

  private final ThreeNodes nodes;

  CommandCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Test
  void ssh_passes_input_arguments_and_exit_code_through() {
    assertEquals(new Ran("typed\nnode2\n@dev\n", "", 7),
        nodes.run("echo typed | " + KEELSON + "ssh node2 -- sh -c 'cat; hostname; echo $0; exit 7' @dev"));
    assertEquals("NODE1\n", nodes.succeeds(KEELSON + "ssh -- 'hostname | tr a-z A-Z'"));
  }

  @Test
  void a_command_in_a_node_ends_with_the_process_that_started_it() {
    nodes.succeeds("./dev node 3 sleep 3801 & until ./dev node 3 pgrep -xf 'sleep 3801'; do kill -0 $! || exit; done;"
        + " kill $!");
    nodes.until("0", "./dev node 3 pgrep -cxf 'sleep 3801' || true");
  }

  @Test
  void ip_prints_the_address_that_the_api_has() {
    assertEquals(nodes.succeeds("kubectl get node node3 -o jsonpath='{.status.addresses[0].address}'") + "\n",
        nodes.succeeds(KEELSON + "ip 3"));
  }

  @Test
  void up_leaves_nodes_alone_that_run() {
    var pids = nodes.succeeds("cat $KEELSON_RUN/*.pid");
    nodes.succeeds(KEELSON + "up");
    assertEquals(pids, nodes.succeeds("cat $KEELSON_RUN/*.pid"));
  }

  @Test
  void nodes_reach_the_stores_of_each_other_and_pods_reach_none() {
    nodes.untilContains("etcdserver", "./dev node 1 curl -sS -m 10 http://$KEELSON_NETWORK.0.12:2379/version");
    nodes.succeeds("kubectl run outsider --image=busybox --restart=Never"
        + " --overrides='{\"spec\": {\"nodeName\": \"node1\"}}' -- sh -c \"for target in 11:6443 12:6443 11:2379"
        + " 12:2379; do nc $KEELSON_NETWORK.0.\\${target%:*} \\${target#*:} -e true 2>/dev/null"
        + " && echo \\$target open || echo \\$target shut; done\"");
    nodes.until("11:6443 open\n12:6443 open\n11:2379 shut\n12:2379 shut", "kubectl logs outsider");
  }
}
