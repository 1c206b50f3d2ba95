package dev.keelson.agent.runtime.gc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.linux.FileSystemSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogDiskTest {
  private final List<Boolean> reported = new ArrayList<>();
  private long usedByOthers;

  @TempDir
  private Path logs;

  private List<String> files() throws IOException {
    try (var files = Files.walk(logs)) {
      return files.filter(Files::isRegularFile).map(file -> logs.relativize(file).toString()).sorted().toList();
    }
  }

  /** Of 1,000 bytes, of which each file takes 10. */
  private LogDisk disk(long threshold) {
    return new LogDisk(logs, _ -> new FileSystemSize(1_000, 1_000 - usedByOthers - 10L * files().size(), 0, 0),
        _ -> threshold, problem -> reported.add(problem.isPresent()));
  }

  @Test
  void rotated_logs_are_deleted_before_the_disk_is_reported_as_full() throws IOException {
    for (var name : List.of("a/c/0.log", "a/c/0.log.20260102-000000", "b/c/1.log.20260101-000000")) {
      Files.createDirectories(logs.resolve(name).getParent());
      Files.createFile(logs.resolve(name));
    }
    var disk = disk(100);
    usedByOthers = 875;
    disk.check();
    assertEquals(List.of("a/c/0.log", "a/c/0.log.20260102-000000"), files());
    assertEquals(List.of(), reported);
    for (long used : List.of(950, 960, 885)) {
      usedByOthers = used;
      disk.check();
      assertEquals(List.of(true), reported);
    }
    assertEquals(List.of("a/c/0.log"), files());
    usedByOthers = 0;
    disk.check();
    assertEquals(List.of(true, false), reported);
  }

  @Test
  void a_threshold_that_exceeds_a_small_disk_does_not_make_it_full() throws IOException {
    usedByOthers = 500;
    disk(1 << 30).check();
    assertEquals(List.of(), reported);
  }
}
