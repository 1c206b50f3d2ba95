package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Manifests;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;

/** What pods ask of their nodes, and that they leave nothing behind. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ManifestCases {
  private final ThreeNodes nodes;

  ManifestCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  /** First, since it drains a node at its end, and leaves pods that the next test deletes. */
  @Order(1)
  @TestFactory
  Stream<DynamicTest> a_pod_gets_what_it_asks_for() throws IOException {
    return new Manifests(Manifests.FILES, nodes::succeeds, nodes::await).tests();
  }

  @Order(2)
  @Test
  void pods_leave_nothing_behind() {
    startAndDelete(15);
  }

  /** Slow: it keeps two cores busy for a minute. */
  @Tag("soak")
  @Order(2)
  @Test
  void a_hundred_pods_leave_nothing_behind() {
    startAndDelete(100);
  }

  private void startAndDelete(int count) {
    // What other tests have left to run may end in between, or start again.
    nodes.succeeds("kubectl delete deployments,statefulsets,pods --all --cascade=foreground --grace-period=1");
    // The first pod of a node makes what stays for all, such as the bridge.
    var pods = "kubectl create deployment %s --image=registry.k8s.io/pause:3.10 --replicas=%d"
        + " && kubectl rollout status deployment/%1$s --timeout=300s >/dev/null"
        + " && kubectl get pods -l app=%1$s -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\\n' | sort -u"
        + " && kubectl delete deployment %1$s --cascade=foreground";
    var first = nodes.succeeds(pods.formatted("first", 3));
    assertTrue(first.contains("node1\nnode2\nnode3\n"), first);
    var before = KernelState.of(nodes);
    nodes.succeeds(pods.formatted("many", count));
    KernelState.untilNothingIsAddedTo(before, nodes);
  }
}
