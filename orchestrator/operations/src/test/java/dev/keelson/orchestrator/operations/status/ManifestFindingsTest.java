package dev.keelson.orchestrator.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ManifestFindingsTest {
  @Test
  void files_with_problems_come_first_and_the_cluster_stays_healthy() throws IOException {
    var report = new Report(Instant.EPOCH);
    var findings = new ManifestFindings();
    assertEquals(Optional.empty(), findings.summary(report.document()));
    findings.check(report, new ServerView("https://m1", new ObjectMapper().readTree("""
        {"members": [
          {"name": "m1", "report": {"manifests": [{"file": "a.yaml", "state": "applied", "message": "applied 1 object"},
            {"file": "b.yaml", "state": "failed", "message": "line 1"}]}},
          {"name": "m2", "report": {"manifests": [
            {"file": "a.yaml", "state": "applied", "message": "applied 1 object"}]}},
          {"name": "m3"}]}""")));
    assertEquals(Optional.of("""
        1 applied, 1 failed
          b.yaml (m1): failed: line 1
          a.yaml (m1, m2): applied 1 object"""), findings.summary(report.document()));
    assertEquals(Health.HEALTHY, report.health());
  }
}
