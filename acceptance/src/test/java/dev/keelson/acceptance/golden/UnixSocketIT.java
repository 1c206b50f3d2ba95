package dev.keelson.acceptance.golden;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's etcdctl and ours on a real etcd and on our server, by unix sockets: the same words, the same exit codes. */
@Tag("store")
final class UnixSocketIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private static final List<String> LINES = List.of(
      "ETCDCTL_API=3 etcdctl --endpoints=unix://localhost:1 put a 1",
      "ETCDCTL_API=3 etcdctl --endpoints=unix://$PWD/localhost:1 get a",
      "ETCDCTL_API=3 etcdctl --endpoints=unix://localhost:1 endpoint health --cluster",
      "ETCDCTL_API=3 etcdctl --endpoints=unixs://localhost:2 --insecure-transport=false --insecure-skip-tls-verify "
          + "--command-timeout=1m get a",
      "ETCDCTL_API=3 etcdctl --endpoints=unix://missing:1 --command-timeout=1s endpoint status",
      "ETCDCTL_API=2 etcdctl --endpoints=unix://localhost:1 set /a 1",
      "ETCDCTL_API=2 etcdctl --endpoints=unix://localhost:1 cluster-health",
      "ETCDCTL_API=2 etcdctl --endpoints=unix://missing:1 ls /",
      "ETCDCTL_API=2 etcdctl --endpoints=unix://$PWD/localhost:1 ls /",
      "curl -s --unix-socket localhost:1 http://etcd/health | cut -c-16",
      "curl -s --unix-socket localhost:1 http://etcd/v3/kv/range -d '{\"key\": \"YQ==\"}' | grep -o '\"value.*'");

  @TempDir Path home;

  @Test
  void everybody_says_the_same() throws Exception {
    var theirs = start(Program.reference());
    var ours = start(Program.underTest());
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      assertTrue(theirs.awaitReady(LIMIT), theirs::tail);
      assertTrue(ours.awaitReady(LIMIT), ours::tail);
      var differences = new ArrayList<String>();
      for (var line : LINES) {
        // At the same time: some wait for seconds before they give up.
        var running = executor.submit(() -> run(line, Program.reference(), Program.etcdctl()));
        var onOurs = executor.submit(() -> run(line, Program.underTest(), Program.etcdctl()));
        var ourEtcdctl = run(line, Program.reference(), Program.ours().executable());
        var expected = running.get();
        for (var other : List.of(onOurs.get(), ourEtcdctl)) {
          if (!expected.equals(other)) {
            differences.add("$ " + line + "\n" + expected + "but\n" + other);
          }
        }
      }
      assertEquals("", String.join("\n", differences));
    } finally {
      theirs.kill();
      ours.kill();
    }
    startsAgain();
  }

  private void startsAgain() throws Exception {
    assertTrue(Files.exists(directory(Program.underTest()).resolve("localhost:1")), "it was killed");
    var again = start(Program.underTest());
    try {
      assertTrue(again.awaitReady(LIMIT), again::tail);
      assertEquals("a\n1\nexit 0\n",
          run("ETCDCTL_API=3 etcdctl --endpoints=unix://localhost:1 get a", Program.underTest(), Program.etcdctl()));
    } finally {
      again.kill();
    }
  }

  private Path directory(Program program) throws IOException {
    return Files.createDirectories(home.resolve(program.name()));
  }

  private ServerProcess start(Program program) throws IOException {
    return ServerProcess.start(List.of(program.executable().toString(), "--data-dir=data", "--enable-v2", "--auto-tls",
        "--listen-client-urls=unix://localhost:1,unixs://localhost:2", "--advertise-client-urls=unix://localhost:1",
        "--listen-peer-urls=http://127.0.0.1:" + Ports.free()), Map.of(), directory(program));
  }

  /** What it prints, errors and all, and how it ends. */
  private String run(String line, Program server, Path client) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("bash", "-c", line).redirectErrorStream(true)
        .directory(directory(server).toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL"));
    builder.environment().put("PATH", requireNonNull(client.getParent()) + ":" + System.getenv("PATH"));
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return output.replaceAll("client-[0-9a-f-]{36}", "<client>").replaceAll("\"ts\":\"[^\"]*\"", "<time>")
        .replaceAll("took = [0-9.]+m?s", "<duration>").replaceAll("\\b[0-9a-f]{14,16}\\b", "<id>")
        + "exit " + process.waitFor() + "\n";
  }
}
