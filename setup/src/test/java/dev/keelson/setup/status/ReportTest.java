package dev.keelson.setup.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.operations.status.Health;
import dev.keelson.orchestrator.operations.status.MemberFindings;
import dev.keelson.orchestrator.operations.status.Report;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.operations.status.VersionFindings;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ReportTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final ObjectNode status = JSON.createObjectNode().put("self", "1").put("quorum", true);
  private final Report report = new Report(NOW);

  @BeforeEach
  void three_healthy_members() {
    for (int i = 1; i <= 3; i++) {
      var member = status.withArrayProperty("members").addObject().put("id", "" + i).put("name", "m" + i);
      member.putArray("peerURLs").add("https://10.0.0." + i + ":2380");
      member.putObject("report").put("leader", "2").put("term", 3).put("commitIndex", 9_000).put("appliedIndex", 9_000)
          .put("version", "1.0").put("dbSizeBytes", 1 << 20).put("quotaBytes", 1_000).putArray("certificates")
          .addObject().put("name", "apiserver").put("expires", "2027-12-0" + i + "T00:00:00Z");
    }
  }

  private ObjectNode at(String pointer) {
    return status.withObject("/members/" + pointer);
  }

  private String text() {
    MemberFindings.add(report, new ServerView("https://10.0.0.1:6443", status));
    return ReportText.of(report.document());
  }

  private static Node node(String name, String ready) {
    var node = JSON.createObjectNode();
    node.putObject("metadata").put("name", name);
    node.withObject("/status/nodeInfo").put("kubeletVersion", "v1.32.0");
    node.withArray("/status/conditions").addObject().put("type", "Ready").put("status", ready);
    return Node.of(node);
  }

  @Test
  void a_healthy_cluster_is_shown_whole() {
    at("2").put("learner", true);
    at("2/report").put("appliedIndex", 8_990);
    report.addNodes(List.of(node("n1", "True")));
    assertEquals("""
        Cluster: healthy

        MEMBER  ROLE      STATE    ADDRESS   LAG  STORE    VERSION
        m1      follower  healthy  10.0.0.1  0    1.0 MiB  1.0
        m2      leader    healthy  10.0.0.2  0    1.0 MiB  1.0
        m3      learner   healthy  10.0.0.3  10   1.0 MiB  1.0

        NODE  STATUS  ADDRESS  VERSION
        n1    Ready   -        v1.32.0

        Nodes:         1 of 1 Ready
        Certificates:  the first of 3 expires on 2027-12-01, in 334 days (apiserver of m1)
        Alarms:        none
        """, text());
    assertEquals(0, report.health().exitCode);
  }

  @Test
  void a_dead_member_has_the_lag_that_the_leader_knows() {
    at("2").put("error", "Connection refused").remove("report");
    at("1/report/matchIndexes").put("3", 8_000);
    assertTrue(text().contains("Member m3 (10.0.0.3) does not respond: Connection refused; start it, or run"));
    assertEquals(1_000, report.document().at("/members/2/lag").asInt());
    assertEquals(Health.DEGRADED, report.health());
  }

  @Test
  void a_path_that_only_another_server_uses_is_checked_too() {
    var first = new ServerView("https://10.0.0.1:6443", status.deepCopy());
    var second = new ServerView("https://10.0.0.2:6443", status.put("self", "2"));
    PathCheck.add(report, first, List.of(second));
    assertEquals(Health.HEALTHY, report.health());

    at("2").put("error", "connection timed out").remove("report");
    PathCheck.add(report, second, List.of(second));
    assertEquals(Health.HEALTHY, report.health(), "a dead member is reported elsewhere");
    PathCheck.add(report, first, List.of(second));
    assertEquals(Health.DEGRADED, report.health());
    assertTrue(report.list("problems").toString().contains("Server m2 cannot reach member m3 (10.0.0.3), which runs"));
  }

  @Test
  void the_lost_quorum_is_the_first_problem_and_nobody_leads() {
    status.put("quorum", false);
    List.of("1", "2").forEach(index -> at(index).put("error", "Connection refused").remove("report"));
    assertTrue(text().startsWith("Cluster: down\n  - The cluster has no quorum: 1 of 3 voting members respond and 2"));
    assertTrue(report.document().path("leader").isNull());
    assertEquals(Health.DOWN, report.health());
  }

  @Test
  void alarms_lag_clocks_quota_and_expiry_are_problems() {
    at("0/report").withArrayProperty("alarms").addObject().put("member", "2").put("type", "NOSPACE");
    at("0/report/certificates/0").put("expires", "2027-01-11T00:00:00Z");
    at("1").put("clockOffsetSeconds", -600);
    at("1/report").put("dbSizeInUseBytes", 950);
    at("2/report").put("appliedIndex", 1);
    var text = text();
    for (var expected : List.of("Alarm NOSPACE on m2", "apiserver of m1 expires in 10 days", "m2 is 600 s behind",
        "m2 has used over 90 %", "is 8999 entries behind", "run \"keelson-etcdctl alarm disarm\"")) {
      assertTrue(text.contains(expected), text);
    }
    assertEquals(Health.DEGRADED, report.health());
  }

  @Test
  void mixed_versions_are_shown_and_are_no_problem() {
    at("0/report").put("version", "1.1").put("format", 1);
    at("2").putObject("report");
    report.addNodes(List.of(agent("v1.32.0+keelson.1.1", "containerd://1.6"), agent("v1.32.0", "containerd://1.6"),
        agent("v1.32.0", "hollow://0.1.0"), agent("v1.33.1", "containerd://1.6")));
    assertEquals("Versions:      mixed: servers 1.0 (1), 1.1 (1), an earlier release (1); agents 1.1 (1), an earlier"
        + " release (1); data format 1", versionsLine());
    assertEquals(Health.HEALTHY, report.health());
  }

  @Test
  void one_version_is_shown_with_the_data_format() {
    at("0/report").put("format", 3);
    report.addNodes(List.of(agent("v1.32.0+keelson.1.0", "containerd://1.6")));
    assertEquals("Versions:      all 1.0; data format 3", versionsLine());
  }

  @Test
  void an_agent_of_a_snapshot_has_the_version_of_its_package() {
    at("0/report").put("format", 3);
    report.addNodes(List.of(agent("v1.36.0+keelson.1.1-SNAPSHOT", "containerd://1.6")));
    assertEquals("Versions:      mixed: servers 1.0 (3); agents 1.1~SNAPSHOT (1); data format 3", versionsLine());
  }

  private static Node agent(String kubelet, String runtime) {
    var node = node("n", "True").tree();
    node.withObject("/status/nodeInfo").put("kubeletVersion", kubelet).put("containerRuntimeVersion", runtime);
    return Node.of(node);
  }

  private String versionsLine() {
    new VersionFindings().check(report, new ServerView("https://10.0.0.1:6443", status));
    return text().lines().filter(line -> line.startsWith("Versions:")).findFirst().orElseThrow();
  }

  @Test
  void five_hundred_nodes_fit_on_a_screen_with_the_broken_one() {
    report.addNodes(IntStream.range(0, 500).mapToObj(i -> node("n" + i, i == 333 ? "Unknown" : "True")).toList());
    var text = text();
    assertTrue(text.lines().count() <= 24, text);
    assertTrue(text.contains("n333  NotReady") && text.contains("499 of 500 Ready"), text);
    assertEquals(500, report.document().path("nodes").size());
  }

  @Test
  void a_slow_read_is_not_reported_as_a_lost_quorum() {
    status.put("quorum", false);
    var text = text();
    assertTrue(text.startsWith("Cluster: unknown\n  - The cluster has a leader") && !text.contains("quorum"), text);
  }

  @Test
  void a_timeout_is_not_reported_as_down() {
    report.problem(Health.DEGRADED, "The agent is not running.");
    ClusterCheck.reportNoResponse(report, List.of("a: no response within 10 s", "b: Connection refused"), "start them");
    assertEquals(Health.UNKNOWN, report.health());
    assertTrue(report.list("problems").path(0).asText().startsWith("The check timed out"));
    ClusterCheck.reportNoResponse(report, List.of("b: Connection refused"), "start them");
    assertEquals(Health.DOWN, report.health());
  }
}
