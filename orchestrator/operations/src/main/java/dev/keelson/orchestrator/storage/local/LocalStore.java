package dev.keelson.orchestrator.storage.local;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.local.LocalKv;
import dev.keelson.api.etcd.local.LocalRange;
import dev.keelson.api.etcd.local.LocalRow;
import dev.keelson.api.etcd.local.LocalSwap;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.Attachment;
import dev.keelson.orchestrator.storage.GetResult;
import dev.keelson.orchestrator.storage.Keys;
import dev.keelson.orchestrator.storage.Limits;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.PageQuery;
import dev.keelson.orchestrator.storage.PageResult;
import dev.keelson.orchestrator.storage.SharedLeases;
import dev.keelson.orchestrator.storage.StoreRefusals;
import dev.keelson.orchestrator.storage.StoreWatch;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.storage.Swap;
import io.grpc.Status;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * An {@link dev.keelson.orchestrator.storage.ObjectStore} in the etcd member of this process. Thread-safe; calls block.
 * Closing it does not stop the member.
 */
public final class LocalStore implements ObjectStore {
  private static final byte[] NO_RANGE_END = new byte[0];

  private final LocalKv kv;
  private final SharedLeases leases;
  private final BooleanSupplier joined;

  public LocalStore(LocalKv kv, InstantSource time) {
    this(kv, time, () -> true);
  }

  /** @param joined see {@link #hasJoined} */
  public LocalStore(LocalKv kv, InstantSource time, BooleanSupplier joined) {
    this.joined = joined;
    this.kv = kv;
    this.leases = new SharedLeases(seconds -> await(kv.grantLease(seconds)), time);
  }

  @Override
  public GetResult get(String key) {
    LocalRange range = await(kv.range(Keys.bytes(key), NO_RANGE_END, 1, 0));
    return new GetResult(range.rows().stream().findFirst().map(LocalStore::stored), range.revision());
  }

  @Override
  public OptionalLong create(String key, byte[] value, long ttlSeconds) {
    LocalSwap swap = write(0, to -> to.put(Keys.bytes(key), value, 0, leases.lease(ttlSeconds)));
    return swap.done() ? OptionalLong.of(swap.revision()) : OptionalLong.empty();
  }

  @Override
  public Swap replace(String key, byte[] value, long expectedRevision, long ttlSeconds, List<Attachment> attachments) {
    return swap(write(expectedRevision,
        to -> to.put(Keys.bytes(key), value, expectedRevision, leases.lease(ttlSeconds), puts(attachments))));
  }

  @Override
  public Swap delete(String key, long expectedRevision, List<Attachment> attachments) {
    return swap(write(expectedRevision, to -> to.delete(Keys.bytes(key), expectedRevision, puts(attachments))));
  }

  /** Writes under the thread's fence. If the write fails although the key is as expected, the fence rejected it. */
  private LocalSwap write(long expectedRevision, Function<LocalKv, CompletableFuture<LocalSwap>> change) {
    var token = StoreFence.current();
    var swap = await(change.apply(token.map(held -> kv.fencedBy(Keys.bytes(held.key()), held.revision())).orElse(kv)));
    if (token.isPresent() && !swap.done() && swap.current().map(LocalRow::modRevision).orElse(0L) == expectedRevision) {
      token.get().lost().set(true);
      throw new Refusal(Reason.SERVICE_UNAVAILABLE, "this server is no longer the elected leader", Details.NONE);
    }
    return swap;
  }

  private static List<Map.Entry<byte[], byte[]>> puts(List<Attachment> attachments) {
    return attachments.stream().map(each -> Map.entry(Keys.bytes(each.key()), each.value())).toList();
  }

  @Override
  public boolean renew(String key) {
    return await(kv.renew(Keys.bytes(key)));
  }

  @Override
  public void deleteRange(String from, String to) {
    await(kv.deleteRange(Keys.bytes(from), Keys.bytes(to)));
  }

  @Override
  public boolean hasSpareQuota(int bytes) {
    return kv.hasSpareQuota(bytes);
  }

  @Override
  public boolean isDiskNearlyFull() {
    return kv.isDiskShort();
  }

  @Override
  public OptionalLong quotaBytes() {
    return kv.quotaBytes() < 0 ? OptionalLong.empty() : OptionalLong.of(kv.quotaBytes());
  }

  @Override
  public PageResult page(PageQuery query) {
    int limit = query.limit() == 0 ? Limits.PAGE_ROWS : query.limit();
    try {
      LocalRange range =
          kv.range(Keys.bytes(query.from()), Keys.end(query.prefix()), limit, query.revision()).join();
      return new PageResult.Page(range.rows().stream().map(LocalStore::stored).toList(), range.revision(),
          range.more(), range.count());
    } catch (CompletionException failed) {
      Status status = Errors.status(failed);
      if (StoreRefusals.isCompacted(status)) {
        return new PageResult.Compacted();
      }
      if (StoreRefusals.isFuture(status)) {
        return new PageResult.Future();
      }
      throw StoreRefusals.of(status);
    }
  }

  @Override
  public long count(String prefix) {
    return await(kv.count(Keys.bytes(prefix), Keys.end(prefix)));
  }

  @Override
  public long currentRevision() {
    return await(kv.revision());
  }

  @Override
  public void probe() {
    await(kv.probe());
  }

  @Override
  public StoreWatch watch(String prefix, long fromRevision) {
    return new LocalStoreWatch(kv.watch(Keys.bytes(prefix), Keys.end(prefix), fromRevision));
  }

  @Override
  public boolean isExternal() {
    return false;
  }

  @Override
  public boolean hasJoined() {
    return joined.getAsBoolean();
  }

  @Override
  public boolean confirmsProgress() {
    return true;
  }

  @Override
  public void compact(long revision) {
    try {
      kv.compact(revision).join();
    } catch (CompletionException failed) {
      Status status = Errors.status(failed);
      if (!StoreRefusals.isCompacted(status)) {
        throw StoreRefusals.of(status);
      }
    }
  }

  @Override
  public void close() {}

  static Stored stored(LocalRow row) {
    return new Stored(Keys.text(row.key()), row.value(), row.modRevision());
  }

  private static Swap swap(LocalSwap swap) {
    return swap.done() ? new Swap.Succeeded(swap.revision())
        : new Swap.Conflict(swap.current().map(LocalStore::stored));
  }

  /** Waits for the member's response, and converts its errors to refusals. */
  public static <T> T await(CompletableFuture<T> response) {
    try {
      return response.join();
    } catch (CompletionException failed) {
      throw StoreRefusals.of(Errors.status(failed));
    }
  }
}
