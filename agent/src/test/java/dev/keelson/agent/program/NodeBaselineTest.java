package dev.keelson.agent.program;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.baseline.Baseline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeBaselineTest {
  private static final Path WIREGUARD = Path.of("/run/wireguard");

  @Test
  void a_reset_removes_the_directory_of_wireguard_go_only_if_it_is_known_to_be_new(@TempDir Path data)
      throws IOException {
    var stored = Baseline.read(data, "boot");
    var baseline = new NodeBaseline(stored);
    assertFalse(baseline.newPaths().contains(WIREGUARD), "no agent has run since the boot");
    stored.put(Baseline.Scope.BOOT, "paths", List.of());
    assertTrue(baseline.newPaths().contains(WIREGUARD));
    stored.put(Baseline.Scope.BOOT, "paths", List.of(WIREGUARD.toString()));
    assertFalse(baseline.newPaths().contains(WIREGUARD), "it was there before the node");
  }
}
