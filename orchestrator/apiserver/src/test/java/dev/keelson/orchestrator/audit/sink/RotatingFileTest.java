package dev.keelson.orchestrator.audit.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RotatingFileTest {
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.parse("2030-01-31T12:00:00Z"));

  @TempDir
  private Path directory;

  private LogBackend open(String name, int days, int backups, boolean compress) throws IOException {
    return LogBackend.open(
        new LogSettings(directory.resolve(name), false, 10, Duration.ofDays(days), backups, compress), CLOCK);
  }

  private static List<byte[]> lines(String... lines) {
    return Stream.of(lines).map(line -> line.getBytes(UTF_8)).toList();
  }

  private Map<String, String> files() throws IOException {
    var texts = new TreeMap<String, String>();
    try (var files = Files.list(directory)) {
      for (var file : files.toList()) {
        try (var in = file.toString().endsWith(".gz") ? new GZIPInputStream(Files.newInputStream(file))
            : Files.newInputStream(file)) {
          texts.put(file.getFileName().toString(), new String(in.readAllBytes(), UTF_8));
        }
      }
    }
    return texts;
  }

  @Test
  void a_full_file_is_renamed_between_lines_and_stays_private() throws IOException {
    try (var log = open("audit.log", 0, 0, false)) {
      log.send(lines("aaaa", "bbbb", "cccc", "longer than a file", "dddd"));
    }
    assertEquals(Map.of("audit-2030-01-31T12-00-00.000.log", "aaaa\nbbbb\n", "audit-2030-01-31T12-00-00.001.log",
        "cccc\n", "audit-2030-01-31T12-00-00.002.log", "longer than a file\n", "audit.log", "dddd\n"), files());
    for (var name : files().keySet()) {
      assertEquals(RotatedFiles.PRIVATE, Files.getPosixFilePermissions(directory.resolve(name)));
    }
  }

  @Test
  void old_files_are_deleted_by_number_and_the_others_compressed() throws IOException {
    try (var log = open("audit.log", 0, 1, true)) {
      log.send(lines("first one", "second one", "third one"));
    }
    assertEquals(Map.of("audit-2030-01-31T12-00-00.001.log.gz", "second one\n", "audit.log", "third one\n"), files());
  }

  @Test
  void a_start_deletes_only_its_own_expired_files_and_ends_half_a_line() throws IOException {
    for (var name : List.of("audit-2030-01-01T00-00-00.000.log", "audit-2030-01-30T00-00-00.000.log", "audit-notes.log",
        "audit.log")) {
      Files.writeString(directory.resolve(name), "old");
    }
    try (var log = open("audit.log", 7, 0, false)) {
      log.send(lines("new"));
    }
    assertEquals(Map.of("audit-2030-01-30T00-00-00.000.log", "old", "audit-notes.log", "old", "audit.log",
        "old\nnew\n"), files());
  }

  @Test
  void another_program_may_move_the_file() throws IOException {
    try (var log = open("audit.log", 0, 0, false)) {
      log.send(lines("a"));
      Files.move(directory.resolve("audit.log"), directory.resolve("moved"));
      log.send(lines("b"));
    }
    assertEquals(Map.of("moved", "a\n", "audit.log", "b\n"), files());
  }

  @Test
  void a_path_that_cannot_be_written_is_refused_at_the_start() throws IOException {
    Files.writeString(directory.resolve("file"), "");
    for (var name : List.of("", "file/audit.log")) {
      var message = String.valueOf(assertThrows(IOException.class, () -> open(name, 0, 0, false)).getMessage());
      assertTrue(message.contains("--audit-log-path"), message);
    }
  }
}
