package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Errors, manifests, {@code keelson status} and {@code keelson remove}, with real servers and hollow nodes. */
@Tag("api")
final class OperateIT {
  private static final Duration LIMIT = Duration.ofMinutes(4);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int DEGRADED = 3;
  private static final int DOWN = 4;
  private static final String PODS = "/api/v1/namespaces/default/pods";

  @TempDir
  Path directory;

  private Command keelson(String... words) {
    return Command.run(Stream.concat(Stream.of(Program.keelson().toString()), Stream.of(words)).toList(), Map.of(),
        directory, "");
  }

  private void assertSentence(String expected, String... words) {
    var result = keelson(words);
    assertEquals(1, result.exit(), result.output());
    assertTrue(result.output().strip().lines().toList().getLast().contains(expected), result.output());
    assertFalse(result.output().contains("Exception") || result.output().contains("\tat "), result.output());
  }

  @Test
  void a_server_that_cannot_start_says_why_in_one_sentence() throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var peer = "http://127.0.0.1:" + taken.getLocalPort();
      assertSentence("(pid " + ProcessHandle.current().pid() + "); stop that process", "server", "--data-dir=port",
          "--listen-peer-urls=" + peer, "--initial-advertise-peer-urls=" + peer);
      assertSentence("set --name to one of the names in --initial-cluster", "server", "--data-dir=name", "--name=c",
          "--listen-peer-urls=" + peer, "--initial-advertise-peer-urls=" + peer, "--initial-cluster=a=" + peer);
    }
    Files.createFile(directory.resolve("file"));
    assertSentence("not a directory; move the file", "server", "--data-dir=file");
  }

  @Test
  void status_follows_the_cluster_while_its_machines_are_removed() throws Exception {
    try (var servers = new ThreeServers()) {
      var members = servers.members();
      var manifests = new ThreeDirectories(members);
      try (var _ = HollowProcess.start(servers.kubeconfigs(), 2)) {
        var healthy = awaitStatus(members.getFirst(), 0);
        assertEquals(List.of("m1", "m2", "m3"), healthy.path("members").findValuesAsText("name"));
        assertTrue(healthy.path("leader").asText().matches("m[123]"), healthy.toString());
        assertTrue(healthy.path("certificates").findValuesAsText("name").contains("apiserver"));
        removeNode(members.getFirst(), healthy.at("/nodes/0/name").asText());
      }
      manifests.assertApplied(() -> keelson("status", "--timeout=50s", flag(members.getFirst())).output());
      members.get(2).kill();
      assertEquals("unreachable", awaitStatus(members.getFirst(), DEGRADED).at("/members/2/state").asText());
      awaitRefusal("start or remove m3 first", members.getFirst(), "m2");
      members.get(1).kill();
      assertEquals("no quorum", awaitStatus(members.getFirst(), DOWN).at("/members/0/state").asText());
      members.get(1).restart();
      awaitRemoved(members.getFirst(), "m3");
      manifests.assertPrunedWithoutTheThird();

      // The leader is removed through its own API. That may be gone when the command is repeated.
      int leader = awaitStatus(members.getFirst(), -1).path("leader").asText().equals("m1") ? 0 : 1;
      var last = members.get(1 - leader);
      var first = keelson("remove", "m" + (leader + 1), flag(members.get(leader)));
      assertFalse(first.output().contains("Exception"), first.output());
      awaitRemoved(last, "m" + (leader + 1));
      assertEquals(List.of("m" + (2 - leader)), awaitStatus(last, -1).path("members").findValuesAsText("name"));
      awaitRefusal("is the last server", last, "m" + (2 - leader));
    }
  }

  private void removeNode(ApiProcess server, String node) {
    var api = new Curl(server);
    Await.until("a pod runs on " + node, LIMIT, server::log, () -> {
      api.master("POST", PODS, """
          {"metadata": {"name": "guarded", "labels": {"app": "guarded"}},
           "spec": {"nodeName": "%s", "containers": [{"name": "c", "image": "nginx"}]}}""".formatted(node));
      return api.master("GET", PODS + "/guarded", "").contains("\"Running\"");
    });
    api.master("POST", "/apis/policy/v1/namespaces/default/poddisruptionbudgets", """
        {"metadata": {"name": "guarded"},
         "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "guarded"}}}}""");
    awaitRefusal("(did you mean " + node + "?)", server, node.replace("-", ""));
    awaitRefusal("disruption budget", server, node);
    assertTrue(api.master("GET", "/api/v1/nodes/" + node, "").contains("\"unschedulable\":true"));
    awaitRemoved(server, node, "--force");
    for (var path : List.of(PODS + "/guarded", "/api/v1/nodes/" + node)) {
      assertTrue(api.master("GET", path, "").contains("NotFound"), path);
    }
    awaitRemoved(server, node);
  }

  /** During an election, the command is refused for another reason. */
  private void awaitRefusal(String expected, ApiProcess server, String name) {
    Await.until("the removal of " + name + " is refused", LIMIT, server::log, () -> {
      assertSentence(expected, "remove", name, "--timeout=0s", flag(server));
      return true;
    });
  }

  /** The command may be repeated, as it must be if an overloaded server misses its time limit. */
  private void awaitRemoved(ApiProcess server, String name, String... flags) {
    Await.until(name + " is removed", LIMIT, server::log, () -> {
      var result = keelson(Stream.concat(Stream.of("remove", name, flag(server)), Stream.of(flags))
          .toArray(String[]::new));
      assertEquals(0, result.exit(), result.output());
      return true;
    });
  }

  /** With {@code exit} -1, any state with a leader will do: the remaining hollow node becomes NotReady sometime. */
  private JsonNode awaitStatus(ApiProcess server, int exit) {
    var reports = new ArrayList<JsonNode>();
    Await.until("the status is " + exit, LIMIT, () -> reports + server.log(), () -> {
      var result = keelson("status", "-o", "json", "--timeout=50s", flag(server));
      reports.addFirst(JSON.readTree(result.output()));
      return !reports.getFirst().path("members").isEmpty()
          && (exit < 0 ? reports.getFirst().path("leader").isTextual() : result.exit() == exit);
    });
    return reports.getFirst();
  }

  private static String flag(ApiProcess server) {
    return "--kubeconfig=" + server.kubeconfig();
  }
}
