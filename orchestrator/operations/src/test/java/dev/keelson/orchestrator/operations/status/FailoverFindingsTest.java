package dev.keelson.orchestrator.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailoverFindingsTest {
  private final Report report = new Report(Instant.EPOCH);

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"report": {"version": "1", "failover": "fast"}}       | fast
      {"report": {"version": "1", "failover": "kubernetes"}} | mixed
      {"report": {"version": "0"}}                           | mixed
      {"report": {"version": "1", "witness": true}}          | fast
      {"error": "Connection refused"}                        | fast
      """)
  void the_mode_is_that_of_the_servers_that_respond(String second, String mode) throws IOException {
    var findings = new FailoverFindings();
    assertEquals(Optional.empty(), findings.summary(report.document()));
    findings.check(report, new ServerView("https://m1", new ObjectMapper().readTree("""
        {"members": [{"report": {"version": "1", "failover": "fast"}}, %s]}""".formatted(second))));
    assertEquals(mode, findings.summary(report.document()).orElseThrow().replaceFirst(";.*", ""));
    assertEquals(Health.HEALTHY, report.health());
  }

  @Test
  void the_latest_events_about_failover_follow_the_mode() throws IOException {
    report.document().put(FailoverFindings.FIELD, "fast");
    FailoverFindings.addEvents(report, new ObjectMapper().readTree("""
        [{"reason": "MachineLost", "message": "Silent.", "involvedObject": {"name": "a"},
          "lastTimestamp": "2026-01-01T10:00:00Z"},
         {"reason": "Rebooted"},
         {"reason": "PodNetworkLost", "message": "Unreachable.", "involvedObject": {"name": "b"},
          "lastTimestamp": "2026-01-01T10:01:00Z"},
         {"reason": "StartedOffline", "message": "Started\\n2 pods.", "involvedObject": {"name": "a"},
          "lastTimestamp": "2026-01-01T10:05:00Z"}]""").valueStream().map(Event::of).toList());
    assertEquals(Optional.of("""
        fast; the pods of a dead machine are replaced within seconds
          2026-01-01T10:05:00Z a StartedOffline: Started 2 pods.
          2026-01-01T10:01:00Z b PodNetworkLost: Unreachable.
          2026-01-01T10:00:00Z a MachineLost: Silent."""), new FailoverFindings().summary(report.document()));
    assertEquals(Health.HEALTHY, report.health());
  }

  @Test
  void a_lost_machine_is_listed_with_its_evidence_and_its_fencing() throws IOException {
    report.addNodes(new ObjectMapper().readTree("""
        [{"metadata": {"name": "a"}, "spec": {"taints": [{"key": "keelson.dev/fenced", "effect": "NoSchedule"}]},
          "status": {"conditions": [{"type": "Ready", "status": "Unknown", "reason": "MachineLost",
            "message": "No response to m1 and m2."}]}},
         {"metadata": {"name": "b"},
          "status": {"conditions": [{"type": "Ready", "status": "Unknown", "reason": "NodeStatusUnknown"}]}}]""")
        .valueStream().map(Node::of).toList());
    assertEquals(List.of("NotReady,MachineLost,Fenced", "NotReady"), report.list("nodes").findValuesAsText("status"));
    assertEquals(List.of("The machine of node a is lost: No response to m1 and m2.",
            "Node b is not Ready; \"kubectl describe node\" says why.",
            "Node a is fenced; pods that request fencing were stopped there, because the lease was not renewed."),
        report.list("problems").valueStream().map(JsonNode::asText).toList());
    assertEquals(Health.DEGRADED, report.health());
  }
}
