package dev.keelson.orchestrator.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BackupFindingsTest {
  private static void assertFindings(Health health, Optional<String> line, String backup) throws IOException {
    var report = new Report(Instant.EPOCH);
    var findings = new BackupFindings();
    findings.check(report, new ServerView("https://m1", new ObjectMapper().readTree(
        "{\"members\": [{\"name\": \"m1\", \"report\": {\"backup\": " + backup.replace('\'', '"') + "}}]}")));
    assertEquals(health, report.health());
    assertEquals(line, findings.summary(report.document()));
  }

  @Test
  void a_new_cluster_and_one_without_backups_are_healthy() throws IOException {
    assertFindings(Health.HEALTHY, Optional.of("none yet; one every 6 h"), "{'intervalSeconds': 21600}");
    assertFindings(Health.HEALTHY, Optional.empty(), "{'intervalSeconds': 0}");
  }

  @Test
  void an_overdue_or_failing_backup_is_a_problem() throws IOException {
    assertFindings(Health.DEGRADED, Optional.of("the last good one is 8 h old, on m1; one every 6 h"),
        "{'intervalSeconds': 21600, 'ageSeconds': 28800, 'overdue': true}");
    assertFindings(Health.DEGRADED, Optional.of("none yet; none is scheduled"), "{'error': 'full'}");
  }

  @Test
  void the_last_rehearsal_is_shown() throws IOException {
    assertFindings(Health.HEALTHY, Optional.of("none yet; none is scheduled; the last rehearsal succeeded 3 h ago"),
        "{'rehearsalAgeSeconds': 10800}");
  }
}
