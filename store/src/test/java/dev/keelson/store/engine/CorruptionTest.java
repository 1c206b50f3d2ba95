package dev.keelson.store.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.store.model.DamagedData;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

final class CorruptionTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true  | Corruption | block checksum mismatch
      true  | Corruption | IO error: No such file or directory: 000009.sst
      false | Corruption | IO error: 000009.sst: Permission denied
      false | Corruption | Corrupt or unsupported format_version: 99
      false | IOError    | No space left on device
      false | IOError    | While lock file: LOCK: Resource temporarily unavailable
      """)
  void only_corrupt_and_missing_files_are_damage(boolean isDamage, Status.Code code, String message) {
    var failure = new RocksDBException(message, new Status(code, Status.SubCode.None, message));
    assertEquals(isDamage, DamagedData.isCauseOf(new IOException(Corruption.classify(failure))));
  }
}
