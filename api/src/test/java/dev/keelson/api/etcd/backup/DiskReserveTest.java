package dev.keelson.api.etcd.backup;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskReserveTest {
  @Test
  void what_is_small_always_fits_and_what_is_large_leaves_the_reserve(@TempDir Path path) throws Exception {
    new DiskReserve(path, 0).take(Long.MAX_VALUE);
    var reserve = new DiskReserve(path, Long.MAX_VALUE);
    reserve.take(DiskReserve.CHECK_INTERVAL_BYTES - 1);
    assertThrows(IOException.class, () -> reserve.take(1));
  }
}
