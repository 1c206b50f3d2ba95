package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Expectation;
import dev.keelson.acceptance.cluster.Upstream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Three nodes with another pod network; then the real kubelet and kube-proxy in place of the third agent. */
@Tag("nodes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class UpstreamNodeIT {
  private static final Path FILES = Path.of("src/test/resources/upstream").toAbsolutePath();

  /** None of these is caused by the API server. */
  private static final List<String> EXPECTED_OF_KUBELET = List.of(
      // Before it has registered its node, or its cache has that node. Only structured lines escape the quotes.
      "nodes? \\\\?\"node3\\\\?\" not found",
      // At every first start.
      "checkpoint is not found", "no imagefs label for configured runtime", "Skipping pod synchronization",
      // Between kubelet and containerd.
      "from runtime service failed.*code = (Unimplemented|NotFound)",
      // containerd's streaming server, on loopback, closes the connection as soon as a command has ended.
      "Error proxying data .*->127[.]0[.]0[.]1:\\d+: (write: broken pipe|(read|write): connection reset by peer)",
      // The kernel's log is the machine's, and other tests can fill it faster than kubelet reads.
      "oomparser[.]go.*(/dev/kmsg: broken pipe|exiting analyzeLines)");

  private static final ThreeNodes NODES = ThreeNodes.notYetUp("none");

  @BeforeAll
  static void up() {
    ThreeNodes.assumePossible();
    NODES.succeeds("KEELSON_OCI_RUNTIME=crun,crun,runc ./dev up --pod-network=none");
    var reasons = NODES.succeeds("kubectl get nodes -o jsonpath='{..conditions[?(@.type==\"Ready\")].message}'");
    assertEquals(3, Pattern.compile("NetworkPluginNotReady").matcher(reasons).results().count(), reasons);
    NODES.succeeds(NetworkCases.STAND_IN + " | kubectl apply -f -");
  }

  @AfterAll
  static void down() {
    NODES.close();
  }

  @Order(1)
  @Test
  void another_pod_network_carries_the_traffic() throws IOException {
    var pods = FILES.resolveSibling("networks/pods.yaml");
    NODES.succeeds("sed s/MACHINE/$KEELSON_NETWORK.0.2/ " + pods + " | kubectl apply -f -");
    Expectation.in(pods).forEach(NODES::await);
  }

  @Order(2)
  @Test
  void pods_run_and_the_logs_have_no_errors() throws IOException {
    assumeTrue(Upstream.program("kubelet").isPresent(), Upstream.MISSING);
    var programs = Upstream.program("kubelet").orElseThrow().resolveSibling("");
    // The network's files and routes stay. kubelet would not know the agent's containers.
    NODES.succeeds("kubectl wait --for=condition=Ready --timeout=5m nodes --all");
    NODES.succeeds("kubectl -n stand-in delete daemonset network");
    NODES.until("", "./dev node 3 crictl pods --quiet");
    NODES.succeeds("./dev node 3 " + FILES.resolve("node.sh") + " " + programs);
    NODES.succeeds("kubectl apply -f " + FILES.resolve("pods.yaml"));
    for (var expected : Expectation.in(FILES.resolve("pods.yaml"))) {
      NODES.await(expected.withCommand("PATH=" + programs + ":$PATH; " + expected.command()));
    }
    Upstream.assertNoProblems(NODES.succeeds("cat $KEELSON_RUN/node3/log/kubelet.log"), EXPECTED_OF_KUBELET);
    Upstream.assertNoProblems(NODES.succeeds("cat $KEELSON_RUN/node3/log/kube-proxy.log"), List.of());
  }
}
