package dev.keelson.orchestrator.operations.shared;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.StoreChange;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.storage.Swap;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and updates one JSON record in the store. Thread-safe. Calls block, and throw the store's refusals. */
public final class StoredRecord<T> {
  /** The delays after failed reactions. */
  public static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(30));

  private static final Logger LOG = LoggerFactory.getLogger(StoredRecord.class);
  private static final Duration WATCH_TIMEOUT = Duration.ofHours(1);

  private final ObjectStore store;
  private final String key;
  private final Class<T> type;

  @FunctionalInterface
  public interface Reaction {
    void run() throws IOException;
  }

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
    return updateIf(change.andThen(Optional::of)).orElseThrow();
  }

  /** Like {@link #update}, but stores nothing if {@code change} returns nothing. */
  public Optional<T> updateIf(Function<Optional<T>, Optional<T>> change) {
    while (true) {
      var stored = store.get(key).object();
      var current = stored.map(this::decode);
      var next = change.apply(current);
      if (next.isEmpty() || current.equals(next) || write(stored, Records.encode(next.get()))) {
        return next;
      }
    }
  }

  /**
   * Runs {@code reaction} on a worker: now, after each change of the record, and again after a failure. Closing the
   * result stops that.
   *
   * @param what the action, as it completes the log line "Failed to ..."
   */
  public AutoCloseable follow(String what, Reaction reaction) {
    return Workers.SYSTEM.named("follow " + key).backoff(BACKOFF)
        .onFailure(failed -> LOG.warn("Failed to {}; will retry: {}", what, Causes.of(failed)))
        .start(() -> reactAndAwaitChange(reaction))::cancel;
  }

  private Next reactAndAwaitChange(Reaction reaction) throws IOException, InterruptedException {
    try (var watch = store.watch(key, store.currentRevision() + 1)) {
      reaction.run();
      while (watch.next(WATCH_TIMEOUT).filter(change -> !(change instanceof StoreChange.Progress)).isEmpty()) { }
    }
    return Next.after(BACKOFF.first());
  }

  private boolean write(Optional<Stored> old, byte[] value) {
    return old.isEmpty() ? store.create(key, value).isPresent()
        : store.replace(key, value, old.get().revision()) instanceof Swap.Succeeded;
  }

  private T decode(Stored stored) {
    return Records.decode(stored.value(), type).orElseThrow(
        () -> new UserError("the store's key " + key + " is damaged: delete it with \"keelson-etcdctl del "
            + key + "\""));
  }
}
