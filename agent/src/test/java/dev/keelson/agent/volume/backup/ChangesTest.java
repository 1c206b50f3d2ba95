package dev.keelson.agent.volume.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.keelson.agent.linux.OddTrees;
import dev.keelson.base.time.SystemTime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What counts as changed. */
@Timeout(60)
final class ChangesTest {
  @TempDir
  private Path directory;

  /** With the clock an hour ahead, no ctime is recent. */
  private final AtomicLong ahead = new AtomicLong(TimeUnit.HOURS.toNanos(1));

  private Changes ignoringTimes(List<Path> cgroups) throws Exception {
    return new Changes(directory, cgroups, () -> SystemTime.CLOCK.unixNanos() + ahead.get());
  }

  private Path file(String name) throws IOException {
    Files.createDirectories(directory.resolve(name).resolveSibling(""));
    return Files.writeString(directory.resolve(name), "text");
  }

  private List<String> listed(Changes changes) throws Exception {
    var out = new ByteArrayOutputStream();
    changes.list(directory, out);
    return Pattern.compile("\0").splitAsStream(out.toString(ISO_8859_1)).sorted().toList();
  }

  @Test
  void writes_and_deletions_count_even_if_the_mtime_is_put_back() throws Exception {
    var deep = "d/".repeat(40) + "file";
    var written = file(deep);
    var deleted = file("deleted");
    file("d/same");
    BackupFixture.awaitIdle(directory);
    var changes = Changes.begin(directory, List.of());
    Files.delete(deleted);
    assertEquals(1, changes.list(directory, OutputStream.nullOutputStream()));

    var time = Files.getLastModifiedTime(written);
    Files.setLastModifiedTime(Files.writeString(written, "TEXT"), time);
    Files.createFile(OddTrees.named(directory, "caf%E9%0A"));
    Files.createSymbolicLink(directory.resolve("link"), directory.resolve("d"));
    assertEquals(List.of("café\n", deep), listed(changes));
  }

  @Test
  void all_beneath_a_replaced_directory_counts() throws Exception {
    file("current/sub/file");
    file("next/sub/file");
    file("same/file");
    var changes = ignoringTimes(List.of());
    Files.move(directory.resolve("current"), directory.resolve("old"));
    Files.move(directory.resolve("next"), directory.resolve("current"));
    assertEquals(List.of("current/sub/file", "old/sub/file"), listed(changes));
  }

  @Test
  void a_file_that_was_mapped_for_writing_counts(@TempDir Path cgroup) throws Exception {
    Files.writeString(cgroup.resolve("cgroup.procs"), Long.toString(ProcessHandle.current().pid()));
    Changes changes;
    try (var arena = Arena.ofConfined(); var read = FileChannel.open(file("read"));
        var written = FileChannel.open(file("written"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      read.map(FileChannel.MapMode.READ_ONLY, 0, 4, arena);
      written.map(FileChannel.MapMode.READ_WRITE, 0, 4, arena);
      changes = ignoringTimes(List.of(cgroup));
    }
    assertEquals(List.of("written"), listed(changes));
  }

  @Test
  void touching_keeps_the_mtime_and_follows_no_link(@TempDir Path outside) throws Exception {
    var other = Files.createFile(outside.resolve("other"));
    Files.createSymbolicLink(directory.resolve("link"), other);
    var changes = Changes.begin(directory, List.of());
    var file = file("file");
    var before = Files.readAttributes(file, "unix:ctime,lastModifiedTime");
    var otherBefore = Files.getAttribute(other, "unix:ctime");
    changes.touch(directory);
    assertNotEquals(before.get("ctime"), Files.getAttribute(file, "unix:ctime"));
    assertEquals(before.get("lastModifiedTime"), Files.getLastModifiedTime(file));
    assertEquals(otherBefore, Files.getAttribute(other, "unix:ctime"));
  }

  @Test
  void a_clock_that_is_set_back_is_noticed() throws Exception {
    var changes = ignoringTimes(List.of());
    ahead.set(0);
    BackupFixture.fails("clock was set back", () -> listed(changes));
  }

  @Test
  void a_path_that_is_too_long_to_copy_is_named() throws Exception {
    var changes = Changes.begin(directory, List.of());
    var half = ("d".repeat(199) + "/").repeat(10);
    file("lower/" + half + "file");
    var moved = Files.move(directory.resolve("lower"), file("upper/" + half + "file").resolveSibling("lower"));
    try {
      BackupFixture.fails("cannot be copied (upper/ddd", () -> listed(changes));
    } finally {
      Files.move(moved, directory.resolve("lower"));
    }
  }
}
