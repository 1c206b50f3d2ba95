package dev.keelson.orchestrator.program.shared;

import dev.keelson.gotext.UserError;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.storage.Swap;
import java.util.Optional;
import java.util.function.Function;

/** One record in the store. Blocks, and throws the store's refusals. Any thread. */
public final class StoredRecord<T> {
  private final ObjectStore store;
  private final String key;
  private final Class<T> type;

  /** The key is under {@code /registry/}, which is closed to other machines on plain client URLs. */
  public StoredRecord(ObjectStore store, String name, Class<T> type) {
    this.store = store;
    this.key = "/registry/keelson/" + name;
    this.type = type;
  }

  public Optional<T> read() {
    return store.get(key).object().map(this::decode);
  }

  /** Stores and returns what {@code change} makes of the current record; calls it again after a concurrent change. */
  public T update(Function<Optional<T>, T> change) {
    while (true) {
      var stored = store.get(key).object();
      var current = stored.map(this::decode);
      var next = change.apply(current);
      if (current.equals(Optional.of(next)) || write(stored, Records.encode(next))) {
        return next;
      }
    }
  }

  private boolean write(Optional<Stored> old, byte[] value) {
    return old.isEmpty() ? store.create(key, value).isPresent()
        : store.replace(key, value, old.get().revision()) instanceof Swap.Made;
  }

  private T decode(Stored stored) {
    return Records.decode(stored.value(), type).orElseThrow(
        () -> new UserError("the store's key " + key + " is damaged: delete it with \"etcdctl del " + key + "\""));
  }
}
