package dev.keelson.orchestrator.history;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.PageQuery;
import dev.keelson.orchestrator.storage.PageResult;
import dev.keelson.orchestrator.storage.StoreRefusals;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.storage.Swap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads and deletes the history's entries in the store. Store errors are thrown as {@code Refusal}. Thread-safe. */
public record HistoryLog(ObjectStore store) {
  /** The key that holds the time since which the history is complete, in milliseconds. */
  private static final String SINCE = HistoryKey.ROOT + "since";

  /** Pages are large, because records are small and the store counts the remaining keys for each page. */
  private static final int PAGE_ROWS = 5_000;

  public record Entry(HistoryKey key, ChangeRecord change) {}

  /** Visits, oldest first, the readable entries since {@code fromMillis} whose key matches. */
  public void scan(long fromMillis, Predicate<HistoryKey> wanted, Consumer<Entry> visitor) {
    forEach(fromMillis, stored -> HistoryKey.parse(stored.key()).filter(wanted)
        .flatMap(key -> ChangeRecord.decode(stored).map(change -> new Entry(key, change))).ifPresent(visitor));
  }

  void forEach(long fromMillis, Consumer<Stored> visitor) {
    forEach(HistoryKey.CHANGES, HistoryKey.CHANGES + HistoryKey.time(fromMillis), visitor);
  }

  /** The keys of one second, in their order. */
  List<HistoryKey> keysOf(long second) {
    var first = HistoryKey.CHANGES + HistoryKey.time(second * 1000);
    var keys = new ArrayList<HistoryKey>();
    forEach(first.substring(0, first.length() - "000".length()), first,
        stored -> HistoryKey.parse(stored.key()).ifPresent(keys::add));
    return keys;
  }

  private void forEach(String prefix, String first, Consumer<Stored> visitor) {
    var from = first;
    while (store.page(new PageQuery(prefix, from, PAGE_ROWS, 0)) instanceof PageResult.Page page) {
      page.objects().forEach(visitor);
      if (!page.more()) {
        return;
      }
      from = page.objects().getLast().key() + '\0';
    }
  }

  /** The version that a change has replaced or deleted; empty if it is not stored, or cannot be decrypted. */
  public Optional<ObjectNode> replaced(HistoryKey key) {
    return store.get(key.replacedKey()).object().filter(stored -> stored.value().length > 0).map(StoredObjects::tree);
  }

  /** Returns the time since which the history is complete; empty until a server has started it. */
  public Optional<Instant> since() {
    return store.get(SINCE).object().map(stored -> Instant.ofEpochMilli(millis(stored)));
  }

  /** Starts the history at this time, unless it has been started. */
  void begin(long millis) {
    if (since().isEmpty()) {
      markIncomplete(millis);
    }
  }

  /** Records that changes before this time may be missing. Returns false on a full store or a conflict. */
  boolean markIncomplete(long millis) {
    var known = store.get(SINCE).object();
    if (known.isPresent() && millis(known.get()) >= millis) {
      return true;
    }
    var value = Long.toString(millis).getBytes(US_ASCII);
    try {
      return store.hasSpareQuota(value.length)
          && store.replace(SINCE, value, known.map(Stored::revision).orElse(0L)) instanceof Swap.Succeeded;
    } catch (Refusal refusal) {
      if (StoreRefusals.maySucceedInPart(refusal)) {
        return false;
      }
      throw refusal;
    }
  }

  /** Deletes versions before their records, so that an interruption leaves no orphaned version. */
  void delete(String fromPath, String toPath) {
    requireDisk();
    store.deleteRange(HistoryKey.OBJECTS + fromPath, HistoryKey.OBJECTS + toPath);
    store.deleteRange(HistoryKey.CHANGES + fromPath, HistoryKey.CHANGES + toPath);
  }

  /** Throws if the disk is nearly full. Deleting would not help: the store keeps a copy until the next compaction. */
  void requireDisk() {
    if (store.isDiskNearlyFull()) {
      throw Refusals.unavailable("the disk of this server is nearly full");
    }
  }

  /** Deletes the start time, so that the history starts afresh when it is turned on again. */
  void end() {
    store.get(SINCE).object().ifPresent(stored -> store.delete(SINCE, stored.revision()));
  }

  private static long millis(Stored stored) {
    try {
      return Long.parseLong(new String(stored.value(), US_ASCII));
    } catch (NumberFormatException _) {
      return 0;
    }
  }
}
