package dev.keelson.orchestrator.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NatReportTest {
  @ParameterizedTest
  @CsvSource({"'', '', DEGRADED", "vxlan, 203.0.113.2, DEGRADED", "'', 203.0.113.1, HEALTHY", "wireguard, '', HEALTHY",
      "none, '', HEALTHY"})
  void nat_between_nodes_needs_wireguard(String mode, String otherRouter, Health expected) throws IOException {
    var report = new Report(Instant.EPOCH);
    report.addNodes(List.of(node("a", mode, "203.0.113.1"), node("b", mode, otherRouter)));
    assertEquals(expected, report.health());
    assertEquals("Ready,BehindNAT", report.list("nodes").findValuesAsText("status").getFirst());
  }

  private static Node node(String name, String mode, String router) throws IOException {
    return Node.of(new ObjectMapper().readTree("""
        {"metadata": {"name": "%s", "annotations": {"keelson.dev/pod-network": "%s", "keelson.dev/behind-nat": "%s"}},
         "status": {"conditions": [{"type": "Ready", "status": "True"}]}}""".formatted(name, mode, router)));
  }
}
