package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("api")
final class ServerLogIT {
  /** A flag without its counterpart ends the server before it opens a port. */
  @Test
  void the_server_logs_as_its_flags_say(@TempDir Path home) throws IOException {
    var log = home.resolve("log");
    var ended = Command.run(List.of(Program.keelson().toString(), "server", "--data-dir=" + home.resolve("data"),
        "--log-level=error", "--log-format=console", "--log-outputs=" + log, "--kubelet-client-key=key"),
        Map.of(), home, "");
    assertEquals(1, ended.exit(), ended.output());
    var lines = Files.readAllLines(log);
    assertEquals(1, lines.size(), lines::toString);
    assertTrue(lines.getFirst().contains("must be specified together") && !lines.getFirst().startsWith("{"),
        lines::toString);
  }
}
