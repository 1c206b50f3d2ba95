package dev.keelson.agent.runtime.containerd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.FakeLinux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.baseline.Baseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ToolPathsTest {
  @TempDir
  private Path root;

  private Path data(String name) throws IOException {
    Files.createDirectories(root.resolve("etc"));
    var data = root.resolve(name);
    Files.createDirectories(data.resolve("pods"));
    Files.createFile(data.resolve(Baseline.FILE));
    return data;
  }

  @Test
  void the_paths_follow_the_agent_and_are_removed_with_it() throws IOException {
    var paths = new ToolPaths(root);
    paths.create(Path.of("/run/first.sock"), data("first"));
    paths.create(Path.of("/run/second.sock"), data("second"));
    assertEquals(root.resolve("second/pods"), Files.readSymbolicLink(root.resolve("var/lib/kubelet/pods")));
    assertEquals("runtime-endpoint: unix:///run/second.sock",
        Files.readAllLines(root.resolve("etc/crictl.yaml")).getLast());
    paths.remove(new OwnedFiles(new FakeLinux()));
    assertFalse(Files.exists(root.resolve("var/lib/kubelet")));
    assertFalse(Files.exists(root.resolve("etc/crictl.yaml")));
    assertTrue(Files.exists(root.resolve("second/pods")));
  }

  @Test
  void those_of_others_are_kept() throws IOException {
    var data = data("data");
    var moved = Files.createDirectories(root.resolve("disk/pods"));
    var link =
        Files.createSymbolicLink(Files.createDirectories(root.resolve("var/lib/kubelet")).resolve("pods"), moved);
    var crictl = Files.writeString(root.resolve("etc/crictl.yaml"), "debug: true");
    var paths = new ToolPaths(root);
    paths.create(Path.of("/run/x.sock"), data);
    paths.remove(new OwnedFiles(new FakeLinux()));
    assertEquals(moved, Files.readSymbolicLink(link));
    assertEquals("debug: true", Files.readString(crictl));
  }
}
