package dev.keelson.base.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SearchPathTest {
  @Test
  void skips_directories_plain_files_and_relative_entries(@TempDir Path root) throws IOException {
    Files.createDirectories(root.resolve("a/tool"));
    Files.createFile(Files.createDirectory(root.resolve("b")).resolve("tool"));
    var tool = root.resolve("tool");
    AtomicFile.at(tool).withMode("rwx------").write("");
    var relative = Path.of("").toAbsolutePath().relativize(root);
    var path = root + "/a::" + root + "/b:" + relative + ":" + root;
    assertEquals(List.of(relative.resolve("tool"), tool), SearchPath.matches("tool", path).toList());
    assertEquals(Optional.of(tool), SearchPath.find("tool", path));
    assertEquals(Optional.of(tool), SearchPath.find(tool.toString(), ""));
  }
}
