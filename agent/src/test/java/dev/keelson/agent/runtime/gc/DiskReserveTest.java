package dev.keelson.agent.runtime.gc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskReserveTest {
  @TempDir
  Path disk;

  private long reserved() throws IOException {
    try (var files = Files.walk(disk)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  @Test
  void a_full_disk_gets_the_reserve_back_piece_by_piece() throws IOException {
    var reserve = new DiskReserve(disk.resolve("reserve"));
    reserve.adjust(DiskReserve.REFILL_BYTES_MIN);
    assertEquals((long) DiskReserve.FILE_COUNT * DiskReserve.FILE_BYTES, reserved());
    for (int left = DiskReserve.FILE_COUNT - 1; left >= 0; left--) {
      reserve.adjust(0);
      assertEquals((long) left * DiskReserve.FILE_BYTES, reserved());
    }
    reserve.adjust(0);
    assertEquals(0, reserved());
  }

  @Test
  void a_piece_that_a_power_cut_has_left_empty_is_written_again() throws IOException {
    var directory = Files.createDirectory(disk.resolve("reserve"));
    Files.createFile(directory.resolve("0"));
    new DiskReserve(directory).adjust(DiskReserve.REFILL_BYTES_MIN);
    assertEquals((long) DiskReserve.FILE_COUNT * DiskReserve.FILE_BYTES, reserved());
  }

  @Test
  void a_disk_with_little_space_is_left_alone() throws IOException {
    var reserve = new DiskReserve(disk.resolve("reserve"));
    reserve.adjust(DiskReserve.REFILL_BYTES_MIN - 1);
    assertEquals(0, reserved());
    reserve.adjust(DiskReserve.REFILL_BYTES_MIN);
    reserve.adjust(DiskReserve.FILE_BYTES);
    assertEquals((long) DiskReserve.FILE_COUNT * DiskReserve.FILE_BYTES, reserved());
  }
}
