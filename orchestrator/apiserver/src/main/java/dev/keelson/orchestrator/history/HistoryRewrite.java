package dev.keelson.orchestrator.history;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.StoreRefusals;
import dev.keelson.orchestrator.storage.StoreScan;
import dev.keelson.orchestrator.storage.Stored;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Re-encrypts history entries with the current key. Store errors are thrown as {@code Refusal}. */
public final class HistoryRewrite {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryRewrite.class);
  private static final Duration RETRY_PAUSE = Duration.ofMinutes(1);

  private HistoryRewrite() {}

  /** Starts a worker that repeats {@link #rewriteAll} until it succeeds. */
  public static Worker start(ObjectStore store) {
    return Workers.SYSTEM.named("history-rewrite").retryAfter(RETRY_PAUSE).start(() -> {
      try {
        rewriteAll(store);
        return Next.done();
      } catch (Refusal refusal) {
        LOG.info("Failed to encrypt the history of objects with the current key; will retry: {}", refusal.text());
        return Next.retry();
      }
    });
  }

  /** Rewrites all entries, through a store that decrypts. */
  public static void rewriteAll(ObjectStore store) {
    var skipped = new AtomicInteger();
    new HistoryLog(store).forEach(0, stored -> skipped.addAndGet(rewrite(store, stored) ? 0 : 1));
    if (skipped.get() > 0) {
      throw Refusals.unavailable("a KMS plugin has failed to decrypt " + skipped + " entries of the history");
    }
  }

  /**
   * Rewrites some entries from the key {@code from} on, and returns where to continue. Finish with {@link #rewriteAll}.
   */
  public static Optional<String> rewritePage(ObjectStore store, String from) {
    return StoreScan.page(store, HistoryKey.CHANGES, from, stored -> rewrite(store, stored));
  }

  /** Returns false if decryption fails now. Rewrites the record last, since only records are checked for staleness. */
  private static boolean rewrite(ObjectStore store, Stored record) {
    if (!record.isStale()) {
      return true;
    }
    var replaced =
        HistoryKey.parse(record.key()).flatMap(key -> store.get(key.replacedKey()).object()).filter(Stored::isStale);
    if (record.value().length == 0 || replaced.filter(stored -> stored.value().length == 0).isPresent()) {
      return false;
    }
    replaced.ifPresent(stored -> replace(store, stored, stored.value()));
    replace(store, record, ChangeRecord.decode(record).map(ChangeRecord::encode).orElseGet(record::value));
    return true;
  }

  /** Deletes a value that no longer fits into the store, so that it does not stay readable with the old key. */
  private static void replace(ObjectStore store, Stored stored, byte[] value) {
    new HistoryLog(store).requireDisk();
    try {
      if (store.hasSpareQuota(value.length)) {
        store.replace(stored.key(), value, stored.revision());
        return;
      }
    } catch (Refusal refusal) {
      if (!StoreRefusals.maySucceedInPart(refusal)) {
        throw refusal;
      }
    }
    store.delete(stored.key(), stored.revision());
  }
}
