package dev.keelson.orchestrator.pki;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedSecretFileTest {
  @Test
  void writers_of_a_shared_file_take_turns(@TempDir Path directory) throws Exception {
    var file = directory.resolve("server-token");
    Callable<String> writer = () -> {
      SharedSecretFile.write(file, "token");
      return Files.readString(file);
    };
    try (var threads = Executors.newFixedThreadPool(3)) {
      for (var read : threads.invokeAll(Collections.nCopies(20, writer))) {
        assertEquals("token", read.get());
      }
    }
  }
}
