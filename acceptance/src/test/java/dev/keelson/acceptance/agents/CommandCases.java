package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Ran;
import java.util.List;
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

  @Test
  void only_root_and_the_user_of_sudo_administer_the_store() {
    nodes.succeeds("SUDO_UID=4711 SUDO_COMMAND=/bin/sh " + KEELSON + "up");
    var users = " curl -s -m 30 -o /dev/null -w %{http_code} -d {} http://ADDRESS/v3/auth/user/list";
    var direct = users.replace("ADDRESS", "$KEELSON_NETWORK.0.11:2379");
    for (var request : List.of(direct, users.replace("ADDRESS", "127.0.0.1:$(cat $KEELSON_RUN/port-base)"))) {
      nodes.until("200", request);
      nodes.until("200", "setpriv --reuid=4711" + request);
      nodes.until("403", "setpriv --reuid=65534" + request);
    }
    for (var node : List.of("./dev node 1", "./dev node 2")) {
      nodes.until("200", node + direct);
      nodes.until("403", node + " unshare --pid --fork" + direct);
    }
  }

  /** The client of the v2 API moves to the URLs that the members advertise, which are those of other nodes too. */
  @Test
  void etcdctl_with_the_v2_api_works_in_a_node() {
    var etcdctl = "./dev node 2 env ETCDCTL_API=2 etcdctl ";
    nodes.untilContains("cluster is healthy", etcdctl + "cluster-health");
    nodes.succeeds(etcdctl + "set /from/node2 hello");
    assertEquals("hello\n", nodes.succeeds(etcdctl + "get --quorum /from/node2"));
  }

  @Test
  void crictl_shows_the_container_of_a_pod() {
    nodes.succeeds("kubectl run inspected --image=busybox --restart=Never"
        + " --overrides='{\"spec\": {\"nodeName\": \"node1\"}}' -- sh -c 'echo out; echo err >&2; sleep 3600'");
    nodes.until("Running", "kubectl get pod inspected -o jsonpath={.status.phase}");
    nodes.until("err\nout", "kubectl logs inspected | sort");
    var id = nodes.succeeds("kubectl get pod inspected -o jsonpath={.status.containerStatuses[0].containerID}")
        .replace("containerd://", "");
    var crictl = "KEELSON_LAB=1 ./dev node 1 crictl ";
    var shortId = id.substring(0, 13);
    assertEquals(id + "\n", nodes.succeeds(crictl + "ps --all --quiet --name '^inspected$' --image busybox"));
    assertEquals(new Ran("out\n", "err\n", 0), nodes.run(crictl + "logs " + shortId));
    assertEquals("CONTAINER_RUNNING sh\n", nodes.succeeds(crictl + "inspect " + shortId
        + " | jq -r '\"\\(.status.state) \\(.info.runtimeSpec.process.args[0])\"'"));
    nodes.succeeds("kubectl delete pod inspected --now");
  }
}
