package dev.keelson.agent.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.linux.FakeLinux;
import dev.keelson.agent.linux.OwnedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PluginDirectoriesTest {
  private final OwnedFiles files = new OwnedFiles(new FakeLinux());
  private final List<String> notices = new ArrayList<>();

  @TempDir
  private Path root;

  private List<Path> tree() throws IOException {
    try (var all = Files.walk(root)) {
      return all.sorted().toList();
    }
  }

  @Test
  void a_reset_leaves_the_directories_that_were_there_before_and_no_others() throws IOException {
    var directories = new PluginDirectories(root.resolve("kubelet"));
    for (var existing : List.of("", "kubelet", "kubelet/plugins_registry", "kubelet/plugins/former/empty")) {
      Files.createDirectories(root.resolve(existing));
      var before = tree();
      var recorded = directories.paths().stream().filter(Files::exists).toList();
      directories.create();
      Files.createDirectories(root.resolve("kubelet/plugins/gpu/empty"));
      directories.remove(files, recorded::contains, notices::add);
      assertEquals(before, tree());
    }
    assertEquals(List.of(), notices);
  }

  @Test
  void a_named_pipe_is_not_taken_for_a_dead_socket() throws Exception {
    var pipe = Files.createDirectories(root.resolve("plugins/gpu")).resolve("control");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    new PluginDirectories(root).remove(files, _ -> false, notices::add);
    assertEquals(List.of(pipe), OwnedFiles.entries(root.resolve("plugins/gpu")));
  }
}
