package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Expectation;
import dev.keelson.acceptance.cluster.Upstream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real kubelet and kube-proxy in place of the agent, on one node of {@code ./dev up}. */
@Tag("soak")
final class UpstreamNodeIT {
  private static final Path FILES = Path.of("src/test/resources/upstream").toAbsolutePath();

  /** None of these is caused by the API server. */
  private static final List<String> EXPECTED_OF_KUBELET = List.of(
      // Before it has registered its node, or its cache has that node.
      "nodes? \\\\\"node1\\\\\" not found",
      // At every first start.
      "checkpoint is not found", "no imagefs label for configured runtime", "Skipping pod synchronization",
      // Between kubelet and containerd.
      "from runtime service failed.*code = (Unimplemented|NotFound)");

  @Test
  void pods_run_and_the_logs_have_no_errors() throws IOException {
    assumeTrue(Upstream.program("kubelet").isPresent(), Upstream.MISSING);
    ThreeNodes.obstacle().ifPresent(Assumptions::abort);
    var programs = Upstream.program("kubelet").orElseThrow().resolveSibling("");
    try (var node = ThreeNodes.notYetUp("none")) {
      node.succeeds("KEELSON_OCI_RUNTIME=runc ./dev up --nodes=1");
      node.succeeds("./dev node 1 " + FILES.resolve("node.sh") + " " + programs);
      node.succeeds("kubectl apply -f " + FILES.resolve("pods.yaml"));
      for (var expected : Expectation.in(FILES.resolve("pods.yaml"))) {
        node.await(expected.withCommand("PATH=" + programs + ":$PATH; " + expected.command()));
      }
      Upstream.assertNoProblems(node.succeeds("cat $KEELSON_RUN/node1/log/kubelet.log"), EXPECTED_OF_KUBELET);
      Upstream.assertNoProblems(node.succeeds("cat $KEELSON_RUN/node1/log/kube-proxy.log"), List.of());
    }
  }
}
