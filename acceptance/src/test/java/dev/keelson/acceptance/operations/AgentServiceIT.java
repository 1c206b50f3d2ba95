package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent as systemd sees it. It never reaches a server here, so it changes nothing outside its data directory. */
@Tag("install")
final class AgentServiceIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir
  private Path home;

  @Test
  void without_a_server_it_is_ready_and_healthy_and_stops_cleanly() throws Exception {
    int port = Ports.free();
    var builder = new ProcessBuilder(Program.keelson().toString(), "agent", "--data-dir=" + home.resolve("data"),
        "--healthz-port=" + port, "--join=abcdef.0123456789abcdef@https://127.0.0.1:" + Ports.free())
        .redirectErrorStream(true).redirectOutput(home.resolve("log").toFile());
    builder.environment().putAll(Map.of("NOTIFY_SOCKET", home.resolve("notify").toString(), "WATCHDOG_USEC", "400000"));
    try (var systemd = new NotifySocket(home.resolve("notify"))) {
      var agent = builder.start();
      try {
        systemd.await("READY=1", LIMIT);
        systemd.await("WATCHDOG=1", LIMIT);
        try (var health = URI.create("http://127.0.0.1:" + port + "/healthz").toURL().openStream()) {
          assertEquals("ok", new String(health.readAllBytes(), StandardCharsets.UTF_8));
        }
        agent.destroy();
        systemd.await("STOPPING=1", LIMIT);
        assertTrue(agent.waitFor(LIMIT));
        assertEquals(0, agent.exitValue(), Files.readString(home.resolve("log")));
      } finally {
        agent.destroyForcibly();
      }
    }
  }

  @Test
  void its_children_inherit_neither_a_strict_umask_nor_the_variables_of_systemd() throws Exception {
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"\n");
    var java = Files.createDirectory(home.resolve("bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\numask; env; echo \"$@\"\n");
    assertTrue(java.toFile().setExecutable(true));
    var builder = new ProcessBuilder("sh", "-c", "umask 077; exec \"$0\" agent", Program.keelson().toString());
    builder.environment().putAll(Map.of("KEELSON_JAVA_HOME", home.toString(), "NOTIFY_SOCKET", "@notify",
        "WATCHDOG_USEC", "1000000", "WATCHDOG_PID", "1"));
    var seen = new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals("0022", seen.lines().findFirst().orElseThrow());
    assertFalse(seen.contains("NOTIFY_SOCKET=") || seen.contains("WATCHDOG_"));
    assertTrue(seen.contains(" -Dkeelson.notify.socket=@notify "));
    assertFalse(seen.contains("keelson.watchdog"), "the watchdog is meant for another process");
    assertTrue(seen.contains(" -Djdk.lang.Process.launchMechanism=FORK "), "jspawnhelper breaks when Java is updated");
  }
}
