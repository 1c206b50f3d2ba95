package dev.keelson.setup.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ApiClusterTest {
  @ParameterizedTest
  @CsvSource({
      "True, 00:00:10, dedicated,",
      "True, 00:00:09, dedicated, the agent has not reported since its start",
      "False, 00:00:11, dedicated, no network",
      "True, 00:00:11, node.kubernetes.io/not-ready, the node still has the taint node.kubernetes.io/not-ready"})
  void a_node_is_ready_when_the_new_agent_says_so_and_pods_may_be_scheduled(
      String status, String heartbeat, String taint, String pending) throws IOException {
    var node = new ObjectMapper().readTree("""
        {"spec": {"taints": [{"key": "%s"}]}, "status": {"conditions": [{"type": "DiskPressure", "status": "False"},
          {"type": "Ready", "status": "%s", "message": "no network", "lastHeartbeatTime": "2027-01-01T%sZ"}]}}
        """.formatted(taint, status, heartbeat));
    assertEquals(Optional.ofNullable(pending),
        ApiCluster.unready(Node.of(node), Instant.parse("2027-01-01T00:00:10.5Z")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"none | container runtime network not ready: x | true",
      "auto | container runtime network not ready: x | false",
      "none | [container runtime network not ready: x, no DNS] | false"})
  void a_node_may_lack_only_the_pod_network_that_the_user_installs(String mode, String message, boolean isDone)
      throws IOException {
    var node = new ObjectMapper().readTree("""
        {"metadata": {"annotations": {"keelson.dev/pod-network": "%s"}},
         "status": {"conditions": [{"type": "Ready", "status": "False", "message": "%s"}]}}
        """.formatted(mode, message));
    assertEquals(Optional.of(isDone ? Readiness.NO_POD_NETWORK : message),
        ApiCluster.unready(Node.of(node), Instant.EPOCH));
  }
}
