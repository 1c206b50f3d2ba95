package dev.keelson.agent.runtime.gc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogRotationTest {
  private static final Instant START = Instant.parse("2026-11-21T22:00:00Z");

  private final LogRotation rotation = new LogRotation(4, 3);
  private final FakeRuntimeContents stock = new FakeRuntimeContents();

  @TempDir
  private Path directory;

  @BeforeEach
  void container() {
    stock.containers.add(FakeRuntimeContents.container("a", true, 1, directory.resolve("0.log")));
  }

  private List<String> filesAfter(String text, Instant now) throws IOException {
    Files.writeString(directory.resolve("0.log"), text);
    rotation.rotate(stock.containers.getFirst(), stock, now);
    try (var files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void a_long_log_makes_room_for_another_and_the_oldest_goes() throws IOException {
    assertEquals(List.of("0.log"), filesAfter("123", START));
    assertEquals(List.of("0.log", "0.log.20261121-220000"), filesAfter("1234", START));
    assertEquals(List.of("0.log", "0.log.20261121-220000", "0.log.20261121-220010"),
        filesAfter("1234", START.plusSeconds(10)));
    assertEquals(List.of("0.log", "0.log.20261121-220010", "0.log.20261121-220020"),
        filesAfter("12345", START.plusSeconds(20)));
    assertEquals("12345", Files.readString(directory.resolve("0.log.20261121-220020")));
  }

  @Test
  void when_the_runtime_refuses_the_log_stays_where_it_is() throws IOException {
    stock.refuses = true;
    assertThrows(IOException.class, () -> filesAfter("1234", START));
    assertEquals("1234", Files.readString(directory.resolve("0.log")));
  }
}
