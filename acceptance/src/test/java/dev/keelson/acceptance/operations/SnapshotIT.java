package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot of ours is a database that the real etcd goes on with, and what that leaves behind, ours goes on with. */
@Tag("store")
final class SnapshotIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  /** The store's, although the last change is a deletion. */
  private static final int REVISION = 10;

  /** Five hundred keys with values of up to six kilobytes, a hundred in a transaction. */
  private static final String FILL = """
      for i in 0 100 200 300 400; do
        awk -v i=$i 'BEGIN {
          x = sprintf("%6000s", ""); gsub(/ /, "x", x); print ""
          for (j = i; j < i + 100; j++) printf "put k%04d v%s\\n", j, substr(x, 1, j * 17 % 6000)
          print "\\n"
        }' | etcdctl txn
      done
      """;

  @TempDir Path home;

  @Test
  void etcd_goes_on_with_ours_and_ours_with_etcds() throws Exception {
    try (var cluster = Cluster.start(Program.underTest(), 1)) {
      var ours = cluster.member(0).endpoint();
      run(ours, FILL + "etcdctl put k0001 again; etcdctl del k0002; etcdctl user add alice:a");
      var lease = run(ours, "etcdctl lease grant 6000").split(" ", -1)[1];
      run(ours, "etcdctl put leased x --lease=" + lease);
      run(ours, "etcdctl del k0003; etcdctl snapshot save s.db");
      var status = run(ours, "etcdctl snapshot status s.db -w fields");
      assertTrue(status.contains("\"Revision\" : " + REVISION), status);
      run(ours, "etcdctl snapshot restore s.db --data-dir=restored");

      var questions = List.of("etcdctl get --from-key '' -w json | sed 's/.*\"raft_term\":[0-9]*//'",
          "etcdctl user list", "etcdctl lease list | sort",
          "etcdctl lease timetolive --keys " + lease + " | sed 's/rem.*)//'");
      var expected = new ArrayList<String>();
      for (var question : questions) {
        expected.add(run(ours, question));
      }
      // Each on the directory that the one before has left.
      for (var program : List.of(Program.reference(), Program.underTest())) {
        assertEquals(expected, ask(program, questions), program.name());
      }
    }
  }

  private List<String> ask(Program program, List<String> questions) throws Exception {
    var address = "127.0.0.1:" + Ports.free();
    var server = ServerProcess.start(List.of(program.executable().toString(), "--data-dir=restored",
        "--listen-client-urls=http://" + address, "--advertise-client-urls=http://" + address,
        "--listen-peer-urls=http://127.0.0.1:" + Ports.free()), Map.of(), home);
    try {
      assertTrue(server.awaitReady(LIMIT), server::tail);
      var answers = new ArrayList<String>();
      for (var question : questions) {
        answers.add(run(address, question));
      }
      return answers;
    } finally {
      server.askToStop();
      server.awaitExit(LIMIT);
    }
  }

  private String run(String endpoint, String script) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("bash", "-ec", script).directory(home.toFile()).redirectErrorStream(true);
    builder.environment().putAll(Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", endpoint,
        "ETCDCTL_DIAL_TIMEOUT", "60s", "ETCDCTL_COMMAND_TIMEOUT", "60s"));
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), () -> script + "\n" + output);
    return output;
  }
}
