package dev.keelson.orchestrator.storage;

import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Wraps a store, and passes its values through a transformer, such as encryption. Closing it does not close the wrapped
 * store. Thread-safe.
 *
 * <p>An unreadable current value fails the call, because omitting it would look like a deletion. An unreadable earlier
 * version, as after a key was removed, counts as compacted, so that readers continue from the latest revision.
 */
public final class TransformedStore implements ObjectStore {
  private final ObjectStore store;
  private final ValueTransformer transformer;
  private final Set<Write> writes = ConcurrentHashMap.newKeySet();

  private record Write(CompletableFuture<Boolean> done) {}

  public TransformedStore(ObjectStore store, ValueTransformer transformer) {
    this.store = store;
    this.transformer = transformer;
  }

  @Override
  public GetResult get(String key) {
    var found = store.get(key);
    return new GetResult(found.object().map(transformer::fromStore), found.revision());
  }

  @Override
  public OptionalLong create(String key, byte[] value, long ttlSeconds) {
    return write(() -> store.create(key, transformer.toStore(key, value), ttlSeconds));
  }

  @Override
  public Swap replace(String key, byte[] value, long expectedRevision, long ttlSeconds, List<Attachment> attachments) {
    return read(write(() -> store.replace(
        key, transformer.toStore(key, value), expectedRevision, ttlSeconds, transformed(attachments))));
  }

  @Override
  public Swap delete(String key, long expectedRevision, List<Attachment> attachments) {
    return read(write(() -> store.delete(key, expectedRevision, transformed(attachments))));
  }

  /** Marks a failure so that the caller retries without attachments. A delete then works while KMS is down. */
  private List<Attachment> transformed(List<Attachment> attachments) {
    try {
      return attachments.stream()
          .map(each -> new Attachment(each.key(), transformer.toStore(each.key(), each.value()))).toList();
    } catch (Refusal refusal) {
      throw StoreRefusals.attachmentFailed(refusal);
    }
  }

  @Override
  public boolean renew(String key) {
    return store.renew(key);
  }

  @Override
  public void deleteRange(String from, String to) {
    store.deleteRange(from, to);
  }

  @Override
  public boolean hasSpareQuota(int bytes) {
    return store.hasSpareQuota(bytes);
  }

  @Override
  public boolean isDiskNearlyFull() {
    return store.isDiskNearlyFull();
  }

  @Override
  public OptionalLong quotaBytes() {
    return store.quotaBytes();
  }

  /** Waits for the writes in progress, which may still use the transformer's previous keys. */
  public void awaitWrites() {
    List.copyOf(writes).forEach(write -> write.done().join());
  }

  private <T> T write(Supplier<T> call) {
    var write = new Write(new CompletableFuture<>());
    writes.add(write);
    try {
      return call.get();
    } finally {
      writes.remove(write);
      write.done().complete(true);
    }
  }

  private Swap read(Swap swap) {
    return swap instanceof Swap.Conflict(var current) ? new Swap.Conflict(current.map(transformer::fromStore)) : swap;
  }

  @Override
  public PageResult page(PageQuery query) {
    var result = store.page(query);
    if (!(result instanceof PageResult.Page page)) {
      return result;
    }
    var objects = new ArrayList<Stored>(page.objects().size());
    for (var stored : page.objects()) {
      try {
        objects.add(transformer.fromStore(stored));
      } catch (Refusal unreadable) {
        if (query.revision() == 0 || isCurrent(stored)) {
          throw unreadable;
        }
        return new PageResult.Compacted();
      }
    }
    return new PageResult.Page(objects, page.revision(), page.more(), page.count());
  }

  private boolean isCurrent(Stored stored) {
    return store.get(stored.key()).object().filter(now -> now.revision() == stored.revision()).isPresent();
  }

  @Override
  public StoreWatch watch(String prefix, long fromRevision) {
    var watch = store.watch(prefix, fromRevision);
    return new StoreWatch() {
      @Override
      public Optional<StoreChange> next(Duration timeout) throws InterruptedException {
        return watch.next(timeout).map(change -> change instanceof StoreChange.Events(var all) ? readAll(all) : change);
      }

      @Override
      public void requestProgress() {
        watch.requestProgress();
      }

      @Override
      public void close() {
        watch.close();
      }
    };
  }

  /** If an unreadable value is still the current one, the list that follows reports it. */
  private StoreChange readAll(List<StoreChange.Event> events) {
    try {
      return new StoreChange.Events(events.stream().map(event -> event instanceof StoreChange.Put(var stored)
          ? new StoreChange.Put(transformer.fromStore(stored)) : event).toList());
    } catch (Refusal unreadable) {
      return new StoreChange.Compacted(events.getLast().revision());
    }
  }

  @Override
  public Map<String, BooleanSupplier> checks() {
    var checks = new TreeMap<>(store.checks());
    checks.putAll(transformer.checks());
    return checks;
  }

  @Override
  public List<Family> metrics() {
    return Stream.concat(store.metrics().stream(), transformer.metrics().stream()).toList();
  }

  @Override
  public long count(String prefix) {
    return store.count(prefix);
  }

  @Override
  public long currentRevision() {
    return store.currentRevision();
  }

  @Override
  public void probe() {
    store.probe();
  }

  @Override
  public boolean confirmsProgress() {
    return store.confirmsProgress();
  }

  @Override
  public boolean isExternal() {
    return store.isExternal();
  }

  @Override
  public boolean hasJoined() {
    return store.hasJoined();
  }

  @Override
  public void compact(long revision) {
    store.compact(revision);
  }

  @Override
  public void close() {}
}
