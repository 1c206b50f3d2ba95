package dev.keelson.orchestrator.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WitnessFindingsTest {
  /** The member "w" is the witness. */
  private static Report report(String leader, String... names) {
    var status = JsonNodeFactory.instance.objectNode().put("self", "a").put("quorum", true);
    for (var name : names) {
      status.withArrayProperty("members").addObject().put("id", name).put("name", name)
          .put("witness", name.equals("w")).putObject("report").put("leader", leader).put("version", "1");
    }
    var report = new Report(Instant.EPOCH);
    MemberFindings.add(report, new ServerView("https://a:6443", status));
    return report;
  }

  @Test
  void two_servers_and_a_witness_are_healthy() {
    var report = report("a", "a", "b", "w");
    assertEquals(Health.HEALTHY, report.health());
    assertEquals(List.of("leader", "follower", "witness"), report.list("members").findValuesAsText("role"));
  }

  @Test
  void a_witness_that_leads_or_has_only_one_server_is_a_problem() {
    assertTrue(report("w", "a", "b", "w").list("problems").toString().contains("The witness w leads"));
    assertTrue(report("a", "a", "w").list("problems").toString().contains("add a server"));
  }
}
