package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cron, units and containers set no locale: octets stay what they are all the same. */
@Tag("store")
final class LocaleIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** It need not be where our programs look for it by themselves. */
  private static final String JAVA = "KEELSON_JAVA_HOME=" + System.getProperty("java.home");

  /** An anchor, and an octet that is no character anywhere. */
  private static final String ODD = "$(printf '\\342\\232\\223\\377')";

  private static final String OCTETS = "e29a93ff";

  private static final String SHOW = " | od -An -tx1 | tr -d ' \\n'";

  @TempDir Path home;

  @Test
  void etcdctl_stores_and_shows_the_octets_it_was_given() throws Exception {
    try (var cluster = Cluster.start(Program.underTest(), 1)) {
      var at = cluster.member(0).endpoint();
      run(at, "etcdctl put k " + ODD);
      assertEquals(OCTETS + "0a", run(at, "etcdctl get k --print-value-only" + SHOW));
      run(at, "etcdctl put " + ODD + " v; printf " + ODD + " | etcdctl put piped");
      assertEquals(OCTETS + "0a", run(at, "etcdctl get " + ODD + " --keys-only | head -1" + SHOW));
      assertEquals(OCTETS + "0a", run(at, "etcdctl get piped --print-value-only" + SHOW));
      assertEquals("none é", run(at, "etcdctl lock l -- sh -c 'printf \"${LC_ALL:-none} $1\"' sh $'\\303\\251'"));
    }
  }

  @Test
  void a_member_may_have_any_name_and_any_directory() throws Exception {
    var address = "http://127.0.0.1:" + Ports.free();
    var peer = "http://127.0.0.1:" + Ports.free();
    var file = home.resolve("conf.yml");
    Files.writeString(file, """
        name: ankerplatz-⚓
        data-dir: %s/données
        listen-client-urls: %s
        advertise-client-urls: %s
        listen-peer-urls: %s
        initial-advertise-peer-urls: %s
        initial-cluster: ankerplatz-⚓=%s
        """.formatted(home, address, address, peer, peer, peer));
    var server = ServerProcess.start(List.of("env", "-i", JAVA, "PATH=" + System.getenv("PATH"),
        Program.underTest().executable().toString(), "--config-file=" + file), Map.of(), home);
    try {
      assertTrue(server.awaitReady(LIMIT), server::tail);
      assertTrue(run(address, "etcdctl member list").contains(", ankerplatz-⚓, "));
      assertEquals("données\n", run(address, "ls | grep -v conf"));
    } finally {
      server.askToStop();
      server.awaitExit(LIMIT);
    }
  }

  private String run(String endpoint, String script) throws IOException, InterruptedException {
    var path = Program.ours().executable().getParent() + ":" + System.getenv("PATH");
    var process = new ProcessBuilder("env", "-i", JAVA, "PATH=" + path, "ETCDCTL_API=3",
        "ETCDCTL_DIAL_TIMEOUT=60s", "ETCDCTL_COMMAND_TIMEOUT=60s", "ETCDCTL_ENDPOINTS=" + endpoint,
        "bash", "-ec", script)
        .directory(home.toFile()).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), () -> script + "\n" + output);
    return output;
  }
}
