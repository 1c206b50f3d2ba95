package dev.keelson.api.etcd.local;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.etcd.kv.DeletionCheck;
import dev.keelson.api.etcd.lease.Renewal;
import dev.keelson.api.etcd.quota.Cost;
import dev.keelson.api.etcd.quota.SpaceGuard;
import dev.keelson.store.RangeCursor;
import dev.keelson.store.RangeOutcome;
import dev.keelson.store.View;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Compare;
import dev.keelson.store.command.Operation;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.watch.WatchHub;
import dev.keelson.store.watch.event.WatchRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * In-process access to the member's keys and values. Thread-safe and non-blocking.
 *
 * <p>Futures fail with exceptions that {@link Errors#status} understands. They may complete on the member's own
 * threads, so what is chained to them must be short. An empty {@code to} means "this key alone", as in etcd. Callers
 * must not change arrays after passing them in.
 */
public final class LocalKv {
  private final Backend backend;
  private final Reads probes;
  private final SpaceGuard space;
  private final DeletionCheck deletions;
  private final WatchHub hub;
  private final LongSupplier randomIds;
  private final Optional<Compare> fence;

  /** {@code randomIds} supplies lease IDs, and must be thread-safe. */
  public LocalKv(Backend backend, SpaceGuard space, WatchHub hub, LongSupplier randomIds) {
    this.backend = backend.withGrace(Limits.GRACE);
    this.probes = backend.reads();
    this.space = space;
    this.deletions = new DeletionCheck(this.backend, space);
    this.hub = hub;
    this.randomIds = randomIds;
    this.fence = Optional.empty();
  }

  private LocalKv(LocalKv plain, Compare fence) {
    this.backend = plain.backend;
    this.probes = plain.probes;
    this.space = plain.space;
    this.deletions = plain.deletions;
    this.hub = plain.hub;
    this.randomIds = plain.randomIds;
    this.fence = Optional.of(fence);
  }

  /** Returns a copy whose {@link #put} and {@link #delete} also require that {@code key} is at {@code revision}. */
  public LocalKv fencedBy(byte[] key, long revision) {
    return new LocalKv(this, modRevisionIs(KeyRange.single(Bytes.wrap(key)), revision));
  }

  private static Compare modRevisionIs(KeyRange key, long revision) {
    return new Compare(key, Compare.Target.MOD, Compare.Relation.EQUAL, revision, Bytes.EMPTY);
  }

  /** Returns the whole state, for a backup. Unlike the other methods, it blocks, with a timeout, for a majority. */
  public StoreState state() throws IOException, InterruptedException {
    return StoreState.of(backend);
  }

  /** Returns the store's revision, linearizably. */
  public CompletableFuture<Long> revision() {
    return backend.reads().barrier().thenApply(_ -> backend.store().revision());
  }

  /** For health checks: fails unless a linearizable read is possible within the timeout of etcd's clients. */
  public CompletableFuture<Void> probe() {
    return probes.barrier();
  }

  /**
   * Reads in key order, linearizably. Rows are cut at {@code limit} and at some megabytes, whichever comes first.
   *
   * @param limit 0 = none
   * @param revision 0 = the current one
   */
  public CompletableFuture<LocalRange> range(byte[] from, byte[] to, long limit, long revision) {
    backend.work().countRange();
    RangeQuery query = RangeQuery.all(range(from, to)).at(revision).limit(limit);
    return backend.reads().linearizable(() -> read(query));
  }

  /** Returns how many keys there are between {@code from} and {@code to}, without reading them. */
  public CompletableFuture<Long> count(byte[] from, byte[] to) {
    backend.work().countRange();
    RangeQuery all = RangeQuery.all(range(from, to));
    var query = new RangeQuery(all.range(), 0, 0, all.order(), all.target(), false, true, 0, 0, 0, 0);
    return backend.reads().linearizable(() -> read(query).count());
  }

  /**
   * Puts, if the key's newest version is that of {@code expectedRevision}.
   *
   * @param expectedRevision 0 = the key is absent
   * @param lease 0 = none
   */
  public CompletableFuture<LocalSwap> put(byte[] key, byte[] value, long expectedRevision, long lease) {
    return put(key, value, expectedRevision, lease, List.of());
  }

  /** Also puts {@code attached} in the same revision. The caller must check {@link #hasSpareQuota} first. */
  public CompletableFuture<LocalSwap> put(
      byte[] key, byte[] value, long expectedRevision, long lease, List<Map.Entry<byte[], byte[]>> attached) {
    if (!space.allows(Cost.ofPut(key.length, value.length))) {
      return space.refuse();
    }
    var put = new Command.Put(Bytes.wrap(key), Bytes.wrap(value), lease, false, false, false);
    return compareAndSwap(key, expectedRevision, new Operation.Put(put), key.length + value.length, attached);
  }

  /**
   * Deletes, if the key's newest version is that of {@code expectedRevision}, and puts {@code attached} in the same
   * revision. The caller must check {@link #hasSpareQuota} before it attaches anything.
   */
  public CompletableFuture<LocalSwap> delete(
      byte[] key, long expectedRevision, List<Map.Entry<byte[], byte[]>> attached) {
    var delete = new Command.DeleteRange(KeyRange.single(Bytes.wrap(key)), false);
    return compareAndSwap(key, expectedRevision, new Operation.Delete(delete), key.length, attached);
  }

  /** Deletes all keys between {@code from} and {@code to}. Fails if the disk has no room for their history. */
  public CompletableFuture<Void> deleteRange(byte[] from, byte[] to) {
    var delete = new Command.DeleteRange(range(from, to), false);
    return deletions.verify(delete).thenCompose(_ -> backend.proposals().submit(delete)).thenAccept(_ -> {});
  }

  /** Whether optional data of this size may be written: the last quarter of the quota is kept for other writes. */
  public boolean hasSpareQuota(int bytes) {
    return space.hasSpareQuota(Cost.ofPut(0, bytes));
  }

  /** Whether this member's disk is too full for writes. */
  public boolean isDiskShort() {
    return space.isDiskShort();
  }

  /** Returns the quota in bytes; negative if there is none. */
  public long quotaBytes() {
    return space.quotaBytes();
  }

  /** Returns the new lease's ID. */
  public CompletableFuture<Long> grantLease(long ttlSeconds) {
    if (!space.allows(Cost.LEASE_GRANT)) {
      return space.refuse();
    }
    long id = Math.max(1, randomIds.getAsLong() & Long.MAX_VALUE);
    return backend.proposals().submit(new Command.GrantLease(id, ttlSeconds)).thenApply(_ -> id);
  }

  /** Renews the lease of a key. Returns false if the key is absent or has no lease. */
  public CompletableFuture<Boolean> renew(byte[] key) {
    return range(key, new byte[0], 1, 0).thenCompose(found -> {
      long lease = found.rows().isEmpty() ? 0 : found.rows().getFirst().lease();
      return lease == 0 ? CompletableFuture.completedFuture(false) : Renewal.renew(backend, lease);
    });
  }

  /** Discards the history below {@code revision}. */
  public CompletableFuture<Void> compact(long revision) {
    return backend.proposals().submit(new Command.Compact(revision)).thenAccept(_ -> {});
  }

  /** Watches the changes between {@code from} and {@code to}, beginning with {@code startRevision}. */
  public LocalWatch watch(byte[] from, byte[] to, long startRevision) {
    var watch = new LocalWatch(hub);
    hub.watch(watch.sink(), 0, new WatchRequest(range(from, to), startRevision, false, true, true, false));
    return watch;
  }

  private CompletableFuture<LocalSwap> compareAndSwap(byte[] key, long expectedRevision, Operation change,
      int changeBytes, List<Map.Entry<byte[], byte[]>> attached) {
    var changes = new ArrayList<>(List.of(change));
    int bytes = changeBytes;
    for (var put : attached) {
      changes.add(new Operation.Put(
          new Command.Put(Bytes.wrap(put.getKey()), Bytes.wrap(put.getValue()), 0, false, false, false)));
      bytes += put.getKey().length + put.getValue().length;
    }
    KeyRange single = KeyRange.single(Bytes.wrap(key));
    var guard = modRevisionIs(single, expectedRevision);
    var guards = fence.map(also -> List.of(guard, also)).orElseGet(() -> List.of(guard));
    var readCurrent = new Operation.Range(RangeQuery.all(single));
    return backend.proposals()
        .submit(new Command.Txn(guards, changes, List.of(readCurrent)), bytes + Limits.REQUEST_OVERHEAD_BYTES)
        .thenApply(reply -> toSwapResult((Reply.Txn) reply));
  }

  private static LocalSwap toSwapResult(Reply.Txn txn) {
    Optional<LocalRow> current = txn.replies().getFirst() instanceof Reply.Range(var result)
        ? result.kvs().stream().findFirst().map(LocalRow::new)
        : Optional.empty();
    return new LocalSwap(txn.succeeded(), txn.revision(), current);
  }

  private LocalRange read(RangeQuery query) {
    try (View view = backend.store().view()) {
      return switch (view.range(query, Limits.RANGE_BYTES_MAX)) {
        case RangeOutcome.Held(var result) -> new LocalRange(
            result.revision(), result.kvs().stream().map(LocalRow::new).toList(), result.more(), result.count());
        case RangeOutcome.Streamed(var cursor) -> readUpToLimit(cursor);
        case RangeOutcome.Refused(var refusal) -> throw Errors.of(refusal).exception();
      };
    }
  }

  private static LocalRange readUpToLimit(RangeCursor cursor) {
    try (cursor) {
      var summary = cursor.summary();
      var rows = new ArrayList<LocalRow>();
      long bytes = 0;
      while (bytes < Limits.RANGE_BYTES_MAX) {
        Optional<KeyValue> next = cursor.next();
        if (next.isEmpty()) {
          return new LocalRange(summary.revision(), rows, summary.more(), summary.count());
        }
        rows.add(new LocalRow(next.get()));
        bytes += next.get().wireSize();
      }
      return new LocalRange(summary.revision(), rows, summary.count() > rows.size(), summary.count());
    }
  }

  private static KeyRange range(byte[] from, byte[] to) {
    return KeyRange.of(Bytes.wrap(from), Bytes.wrap(to));
  }
}
