package dev.keelson.agent.runtime.gc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OldLogsTest {
  @TempDir
  private Path logs;

  private List<String> left() throws IOException {
    try (var files = Files.walk(logs)) {
      return files.filter(Files::isRegularFile).map(file -> logs.relativize(file).toString()).sorted().toList();
    }
  }

  private void write(String... files) throws IOException {
    for (var file : files) {
      Files.createDirectories(logs.resolve(file).resolveSibling("."));
      Files.writeString(logs.resolve(file), "x");
    }
  }

  @Test
  void the_last_two_attempts_stay_with_their_rotated_logs() throws IOException {
    write("ns_web_u1/c/8.log", "ns_web_u1/c/9.log", "ns_web_u1/c/9.log.20261121-220000", "ns_web_u1/c/10.log",
        "ns_web_u1/c/8.log.20261121-210000", "ns_web_u1/other/0.log");
    OldLogs.remove(logs, () -> Set.of("u1"));
    assertEquals(List.of("ns_web_u1/c/10.log", "ns_web_u1/c/9.log", "ns_web_u1/c/9.log.20261121-220000",
        "ns_web_u1/other/0.log"), left());
  }

  @Test
  void of_pods_that_are_gone_nothing_stays() throws IOException {
    write("ns_web_u1/c/0.log", "ns_web_u2/c/0.log", "ns_web_u2/c/0.log.20261121-220000");
    OldLogs.remove(logs, () -> Set.of("u1"));
    assertEquals(List.of("ns_web_u1/c/0.log"), left());
    assertFalse(Files.exists(logs.resolve("ns_web_u2")));
  }

  @Test
  void without_logs_there_is_nothing_to_do() throws IOException {
    OldLogs.remove(logs.resolve("missing"), Set::of);
    assertEquals(List.of(), left());
  }

  @Test
  void odd_files_of_one_pod_do_not_keep_the_logs_of_others(@TempDir Path logs) throws IOException {
    Files.createFile(Files.createDirectories(logs.resolve("ns_a_kept/c")).resolve("99999999999.log"));
    Files.createDirectories(logs.resolve("ns_b_gone/c/deeper/still"));
    Files.createFile(Files.createDirectories(logs.resolve("ns_c_gone/c")).resolve("0.log"));
    OldLogs.remove(logs, () -> Set.of("kept"));
    try (var left = Files.list(logs)) {
      assertEquals(List.of(logs.resolve("ns_a_kept")), left.toList());
    }
  }
}
