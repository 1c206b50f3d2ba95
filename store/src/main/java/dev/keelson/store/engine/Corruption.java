package dev.keelson.store.engine;

import dev.keelson.store.model.DamagedData;
import java.util.Locale;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Distinguishes damage from RocksDB's other failures. */
final class Corruption {
  private Corruption() {}

  /** Returns the failure, wrapped in {@link DamagedData} if it is damage. */
  static Exception classify(RocksDBException failure) {
    var status = failure.getStatus();
    var message = String.valueOf(failure.getMessage());
    // RocksDB also reports a file as corrupt if it cannot open it, or does not know its format.
    boolean isUnreadable = (message.contains("IO error") && !message.contains("No such file"))
        || message.toLowerCase(Locale.ROOT).contains("unsupported");
    return status != null && status.getCode() == Status.Code.Corruption && !isUnreadable
        ? new DamagedData(message, failure) : failure;
  }
}
