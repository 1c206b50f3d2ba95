package dev.keelson.setup.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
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
    assertEquals(Optional.ofNullable(pending), ApiCluster.unready(node, Instant.parse("2027-01-01T00:00:10.5Z")));
  }
}
