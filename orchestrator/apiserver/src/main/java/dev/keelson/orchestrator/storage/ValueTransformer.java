package dev.keelson.orchestrator.storage;

import dev.keelson.serving.metrics.Family;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Converts between the values that the API server uses and those in the store. Thread-safe; may block. */
public interface ValueTransformer {
  /** Throws a refusal if the value cannot be read. */
  Stored fromStore(Stored stored);

  /** Throws a refusal if the value cannot be written. */
  byte[] toStore(String key, byte[] value);

  /** See {@link ObjectStore#checks}. */
  default Map<String, BooleanSupplier> checks() {
    return Map.of();
  }

  default List<Family> metrics() {
    return List.of();
  }
}
