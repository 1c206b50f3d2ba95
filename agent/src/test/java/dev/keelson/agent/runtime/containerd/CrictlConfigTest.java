package dev.keelson.agent.runtime.containerd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CrictlConfigTest {
  @TempDir
  private Path root;

  @BeforeEach
  void createEtc() throws IOException {
    Files.createDirectories(root.resolve("etc"));
  }

  @Test
  void the_paths_follow_the_agent_and_are_removed_with_it() throws IOException {
    var paths = new CrictlConfig(root);
    paths.create(Path.of("/run/first.sock"));
    paths.create(Path.of("/run/second.sock"));
    assertEquals("runtime-endpoint: unix:///run/second.sock",
        Files.readAllLines(root.resolve("etc/crictl.yaml")).getLast());
    paths.remove();
    assertFalse(Files.exists(root.resolve("etc/crictl.yaml")));
  }

  @Test
  void those_of_others_are_kept() throws IOException {
    var crictl = Files.writeString(root.resolve("etc/crictl.yaml"), "debug: true");
    var paths = new CrictlConfig(root);
    paths.create(Path.of("/run/x.sock"));
    paths.remove();
    assertEquals("debug: true", Files.readString(crictl));
  }
}
