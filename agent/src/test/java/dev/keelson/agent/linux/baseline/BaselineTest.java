package dev.keelson.agent.linux.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.baseline.Baseline.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BaselineTest {
  @TempDir
  Path data;

  @Test
  void a_reboot_drops_only_the_state_of_the_kernel() throws IOException {
    var first = Baseline.read(data, "boot-1");
    first.put(Scope.DISK, "paths", List.of("/etc/cni"));
    first.put(Scope.BOOT, "settings", Map.of("ip_forward", "0"));
    first.write(data);
    assertEquals(Map.of("ip_forward", "0"), Baseline.read(data, "boot-1").map(Scope.BOOT, "settings"));
    assertFalse(Baseline.read(data, "boot-2").has(Scope.BOOT));
    assertEquals(List.of("/etc/cni"), Baseline.read(data, "boot-2").list(Scope.DISK, "paths"));
  }

  @Test
  void a_damaged_file_is_an_error() throws IOException {
    for (var content : List.of("{\"DISK\": {", "", "\0\0\0\0", "[]")) {
      var file = Files.writeString(data.resolve(Baseline.FILE), content);
      var refused = assertThrows(IOException.class, () -> Baseline.read(data, "boot-1"));
      assertTrue(String.valueOf(refused.getMessage()).startsWith(file + " is damaged: restore it, or delete it"));
    }
  }
}
