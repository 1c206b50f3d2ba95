package dev.keelson.agent.runtime.containerd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessLogTest {
  @Test
  void a_process_goes_on_in_a_file_that_begins_anew(@TempDir Path directory) throws IOException, InterruptedException {
    var log = new ProcessLog(directory.resolve("log"), 10);
    var process = new ProcessBuilder("cat")
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.file().toFile())).start();
    try (var input = process.getOutputStream()) {
      input.write("short\n".getBytes(UTF_8));
      input.flush();
      awaitSize(log.file(), 6);
      log.rotate();
      assertFalse(Files.exists(directory.resolve("log.1")));
      input.write("longer\n".getBytes(UTF_8));
      input.flush();
      awaitSize(log.file(), 13);
      log.rotate();
      input.write("after\n".getBytes(UTF_8));
    } finally {
      process.waitFor();
    }
    assertEquals("short\nlonger\n", Files.readString(directory.resolve("log.1")));
    assertEquals("after\n", Files.readString(log.file()));
  }

  private static void awaitSize(Path file, long bytes) throws IOException {
    while (Files.size(file) < bytes) {
      Thread.onSpinWait();
    }
  }
}
