package dev.keelson.orchestrator.cache;

import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.cache.entry.Entries;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.entry.EntryDecoder;
import dev.keelson.orchestrator.cache.entry.UnreadableObjectException;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.PageQuery;
import dev.keelson.orchestrator.storage.PageResult;
import dev.keelson.orchestrator.storage.Stored;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads objects page by page from the store. */
final class StorePages {
  private static final Logger LOG = LoggerFactory.getLogger(StorePages.class);

  /** Each holds a page in memory. */
  private static final int DECODERS_MAX = Math.min(8, Runtime.getRuntime().availableProcessors());

  private final ObjectStore store;
  private final EntryDecoder decoder;

  StorePages(ObjectStore store, EntryDecoder decoder) {
    this.store = store;
    this.decoder = decoder;
  }

  /** Reads all current objects; empty if the revision was compacted between pages, so the caller must retry. */
  Optional<CacheSnapshot> readAll(String prefix) {
    return readAll(prefix, _ -> { });
  }

  /**
   * Decodes pages on other threads while it reads the next, because decoding is most of a large cluster's start.
   *
   * @param each gets each entry as soon as it is decoded, on any thread
   */
  Optional<CacheSnapshot> readAll(String prefix, Consumer<Entry> each) {
    var entries = new ArrayList<Entry>();
    var decoding = new ArrayDeque<CompletableFuture<List<Entry>>>();
    PageQuery query = PageQuery.first(prefix, Limits.PAGE_ROWS);
    while (true) {
      if (!(store.page(query) instanceof PageResult.Page page)) {
        return Optional.empty();
      }
      long revision = query.revision() == 0 ? page.revision() : query.revision();
      if (!page.more()) {
        var last = decodeOrSkip(page.objects(), each);
        decoding.forEach(earlier -> entries.addAll(earlier.join()));
        entries.addAll(last);
        return Optional.of(new CacheSnapshot(revision, Entries.of(entries)));
      }
      if (decoding.size() == DECODERS_MAX) {
        entries.addAll(decoding.remove().join());
      }
      decoding.add(CompletableFuture.supplyAsync(
          () -> decodeOrSkip(page.objects(), each), task -> Threads.startPlatform("decode", task)));
      query = query.after(page).limit(nextPageSize(page));
    }
  }

  /** Whether the store lacks the snapshot's revision or has other objects at it; false if that was compacted. */
  boolean contradicts(CacheSnapshot snapshot, String prefix) {
    var known = snapshot.entries().iterator();
    var query = new PageQuery(prefix, prefix, Limits.PAGE_ROWS, snapshot.revision());
    while (true) {
      PageResult answer = store.page(query);
      if (!(answer instanceof PageResult.Page page)) {
        return answer instanceof PageResult.Future;
      }
      for (Entry stored : decodeOrSkip(page.objects())) {
        if (!known.hasNext() || !isSame(known.next(), stored)) {
          return true;
        }
      }
      if (!page.more()) {
        return known.hasNext();
      }
      query = query.after(page).limit(nextPageSize(page));
    }
  }

  private static boolean isSame(Entry one, Entry other) {
    return one.key().equals(other.key()) && one.revision() == other.revision() && one.length() == other.length();
  }

  /** Sizes the next page from the last one. Pages should be large: etcd counts the remaining keys for each. */
  private static int nextPageSize(PageResult.Page last) {
    long bytes = last.objects().stream().mapToLong(object -> object.value().length).sum();
    long rows = Limits.PAGE_BYTES * last.objects().size() / Math.max(1, bytes);
    return Math.clamp(rows, 1, Limits.PAGE_ROWS_MAX);
  }

  /** Decodes the objects, and logs and skips unreadable ones. */
  List<Entry> decodeOrSkip(List<Stored> objects) {
    return decodeOrSkip(objects, _ -> { });
  }

  private List<Entry> decodeOrSkip(List<Stored> objects, Consumer<Entry> each) {
    var entries = new ArrayList<Entry>(objects.size());
    for (Stored object : objects) {
      decodeOrSkip(object).ifPresent(each.andThen(entries::add));
    }
    return entries;
  }

  /** Logs and skips an unreadable object, so that the others are still served. */
  Optional<Entry> decodeOrSkip(Stored object) {
    try {
      return Optional.of(decoder.decode(object));
    } catch (UnreadableObjectException broken) {
      LOG.warn("Skipping an unreadable object: {}", broken.getMessage());
      return Optional.empty();
    }
  }
}
