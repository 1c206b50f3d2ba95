package dev.keelson.orchestrator.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RepairFindingsTest {
  private final Report report = new Report(Instant.EPOCH);
  private final RepairFindings findings = new RepairFindings();

  @Test
  void a_finished_repair_is_listed_and_is_no_problem() throws IOException {
    check("{\"repair\": {\"copies\": [\"/data/old\"]}}");
    assertEquals(Health.HEALTHY, report.health());
    assertTrue(findings.summary(report.document()).orElseThrow().endsWith("\n  m1: /data/old"));
  }

  @Test
  void damage_is_a_problem_with_its_obstacle() throws IOException {
    check("{\"damage\": \"bad block\", \"repair\": {\"obstacle\": \"no room\", \"copies\": []}}");
    assertEquals(Health.DEGRADED, report.health());
    assertEquals("The store of m1 is damaged (bad block), and the server cannot repair itself: no room.",
        report.list("problems").get(0).asText());
    assertEquals(Optional.empty(), findings.summary(report.document()));
  }

  private void check(String memberReport) throws IOException {
    findings.check(report, new ServerView("https://m1", new ObjectMapper().readTree(
        "{\"members\": [{\"name\": \"m1\", \"report\": " + memberReport + "}, {\"name\": \"m2\"}]}")));
  }
}
