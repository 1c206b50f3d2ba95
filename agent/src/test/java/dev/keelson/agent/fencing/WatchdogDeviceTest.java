package dev.keelson.agent.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WatchdogDeviceTest {
  @TempDir
  private Path root;

  @ParameterizedTest
  @CsvSource({"4026531836, 1, other, 0, true, true", "4026531836, 1, other, 1, true, false",
      "4026532001, 1, other, 0, false, false", "4026531836, 2, other, 0, false, false",
      "4026531836, 1, .dockerenv, 0, false, false"})
  void only_a_node_that_owns_its_machine_may_reset_it(String pids, String network, String file, String nowayout,
      boolean named, boolean automatic) throws IOException {
    var own = Files.createDirectories(root.resolve("proc/self/ns"));
    Files.createSymbolicLink(own.resolve("pid"), Path.of("pid:[" + pids + "]"));
    Files.createSymbolicLink(own.resolve("net"), Path.of(network));
    Files.createSymbolicLink(Files.createDirectories(root.resolve("proc/1/ns")).resolve("net"), Path.of("1"));
    Files.createFile(root.resolve(file));
    var device = Files.createDirectories(root.resolve("sys/class/watchdog/watchdog0"));
    Files.writeString(device.resolve("nowayout"), nowayout);

    assertEquals(Optional.empty(), WatchdogDevice.choose("none", root));
    assertEquals(automatic, WatchdogDevice.choose("auto", root).isPresent());
    if (named) {
      assertTrue(WatchdogDevice.choose("/dev/example", root).orElseThrow().required());
    } else {
      assertThrows(IOException.class, () -> WatchdogDevice.choose("/dev/example", root));
    }
  }
}
