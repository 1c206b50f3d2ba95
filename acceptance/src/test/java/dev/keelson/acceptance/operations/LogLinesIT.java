package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log lines by which scripts wait for a member, or for its end, have the words and fields of etcd's. */
@Tag("store")
final class LogLinesIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int LIVES_MAX = 20;

  /** In the order in which etcd 3.4 writes them; later versions write the same. */
  private static final List<String> MESSAGES = List.of(
      "now serving peer/client/metrics",
      "# became leader at term #",
      "raft.node: # elected leader # at term #",
      "published local member to cluster through raft",
      "serving client traffic insecurely; this is strongly discouraged!",
      "received signal; shutting down",
      "closing etcd server",
      "closed etcd server");

  @Test
  void are_those_of_etcd(@TempDir Path home) throws Exception {
    var expected = lines(Program.reference(), home);
    // Nothing shows when etcd begins to wait for signals, and one that comes earlier ends it without a word.
    for (int life = 1; life < LIVES_MAX && !expected.containsKey(MESSAGES.getLast()); life++) {
      expected = lines(Program.reference(), home);
    }
    var ours = lines(Program.underTest(), home);
    for (var message : MESSAGES) {
      var fields = expected.getOrDefault(message, Map.of());
      assertTrue(!fields.isEmpty(), () -> "etcd does not write \"" + message + "\"");
      var line = ours.getOrDefault(message, Map.of());
      fields.forEach((field, value) ->
          assertEquals(value, line.get(field), () -> message + ": " + field + " in " + ours));
    }
  }

  /** The fields of each line of a member's life, by its message. */
  private static Map<String, Map<String, String>> lines(Program program, Path home) throws Exception {
    var client = "http://127.0.0.1:" + Ports.free();
    var peer = "http://127.0.0.1:" + Ports.free();
    var directory = Files.createTempDirectory(home, program.name());
    var member = ServerProcess.start(new ArrayList<>(List.of(program.executable().toString(), "--logger=zap",
        "--name=m", "--data-dir=data", "--listen-client-urls=" + client, "--advertise-client-urls=" + client,
        "--listen-peer-urls=" + peer, "--initial-advertise-peer-urls=" + peer, "--initial-cluster=m=" + peer)),
        program.environment(), directory);
    try {
      Await.until(program.name() + " is ready", LIMIT, member::tail,
          () -> member.log().contains("serving client traffic"));
      member.signal("TERM"); // Java's own way to end a process closes its output first
      member.awaitExit(LIMIT);
    } finally {
      if (member.isAlive()) {
        member.kill();
      }
    }
    var lines = new TreeMap<String, Map<String, String>>();
    for (var text : member.log().lines().filter(line -> line.startsWith("{")).toList()) {
      var line = JSON.readTree(text);
      lines.putIfAbsent(masked(line.path("msg")), fields(line));
    }
    return lines;
  }

  private static Map<String, String> fields(JsonNode line) {
    var fields = new TreeMap<String, String>();
    line.properties().stream().filter(field -> !List.of("ts", "caller", "msg").contains(field.getKey()))
        .forEach(field -> fields.put(field.getKey(), masked(field.getValue())));
    return fields;
  }

  private static String masked(JsonNode value) {
    return (value.isTextual() ? value.asText() : value.toString())
        .replaceAll("\\b[0-9a-f]{14,16}\\b", "#").replaceAll("127.0.0.1:\\d+", "address")
        .replaceAll("at term \\d+", "at term #");
  }
}
