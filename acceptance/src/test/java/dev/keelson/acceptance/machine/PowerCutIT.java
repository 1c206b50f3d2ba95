package dev.keelson.acceptance.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Small files that everything else depends on. */
@Tag("core")
final class PowerCutIT {
  @Test
  void a_key_that_was_written_survives_a_power_cut() throws IOException {
    Machines.assumePossible();
    try (var machines = Machines.start(1)) {
      var disk = machines.machine(0).disk();
      var key = machines.machine(0).space().seenFromOutside(disk.directory()).resolve("ca.key");
      AtomicFile.writeSecret(key, "first");
      disk.forgetWhatWasNotForced();
      assertEquals("first", Files.readString(key));
      AtomicFile.writeSecret(key, "second");
      disk.forgetWhatWasNotForced();
      assertEquals("second", Files.readString(key));
    }
  }
}
