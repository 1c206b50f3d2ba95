package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.odd.Tenants;
import dev.keelson.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Odd but valid objects of one tenant do not harm another tenant's pod and Service. */
abstract class BystanderCases {
  private static final int COPIES = 3;
  private static final int PODS_MAX = 24;
  private static final String PROCESSES =
      "for n in 1 2 3; do ./dev node $n sh -c \"pgrep -of '[M]ain agent' && pgrep -of '[M]ain server'\" || exit; done";

  private final ThreeNodes nodes;

  BystanderCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Seeds(1)
  void old_and_new_applications_work_beside_odd_objects(long seed, @TempDir Path directory) throws IOException {
    var tenants = new Tenants(nodes::succeeds, directory, seed);
    var processes = nodes.succeeds(PROCESSES);
    try {
      tenants.startApplication("before");
      tenants.createOddObjects(COPIES, PODS_MAX);
      tenants.startApplication("after");
      for (int node = 1; node <= 3; node++) {
        checkNode(node, tenants.bystander(), "before");
        checkNode(node, tenants.bystander(), "after");
        nodes.untilContains(tenants.bystander(),
            "kubectl get --raw /api/v1/nodes/node" + node + "/proxy/stats/summary");
      }
      assertEquals(processes, nodes.succeeds(PROCESSES), "no agent and no server has been restarted");
    } finally {
      tenants.deleteAll();
    }
  }

  /** The page comes by the node's port, and by name to the pod on that node, which also needs exec and DNS. */
  private void checkNode(int node, String namespace, String application) {
    var kubectl = "kubectl -n " + namespace;
    nodes.until("page of " + application, "curl -sS -m 5 http://$KEELSON_NETWORK.0.1%d:$(%s get service %s -o %s)"
        .formatted(node, kubectl, application, "jsonpath={.spec.ports[0].nodePort}"));
    var pod = "$(%s get pods -l app=%s --field-selector=spec.nodeName=node%d -o name)"
        .formatted(kubectl, application, node);
    nodes.untilContains("page of " + application,
        "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | " + kubectl + " exec -i " + pod + " -- nc -w 5 " + application + " 80");
  }
}
