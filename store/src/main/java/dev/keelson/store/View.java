package dev.keelson.store;

import dev.keelson.store.auth.AuthState;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Alarm;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Event;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.model.Lease;
import dev.keelson.store.model.Member;
import dev.keelson.store.mvcc.NewestKeys;
import dev.keelson.store.mvcc.RangeExecutor;
import dev.keelson.store.mvcc.Version;
import dev.keelson.store.row.AlarmRow;
import dev.keelson.store.row.AuthRows;
import dev.keelson.store.row.LeaseRow;
import dev.keelson.store.row.MemberRow;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.row.StateRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** A read-only snapshot of the store. Thread-safe; must be closed. */
public final class View implements AutoCloseable {
  private final StateImage image;
  private final AtomicBoolean closed = new AtomicBoolean();

  /** Takes over the caller's hold on {@code image}. */
  View(StateImage image) {
    this.image = image;
  }

  public long revision() {
    return image().state().revision();
  }

  /** Returns the revision of the last compaction; -1 before the first one. */
  public long compactedTo() {
    return image().state().compactedTo();
  }

  public LogPosition applied() {
    return image().state().applied();
  }

  /**
   * Answers a range. A result whose wire form is up to {@code heldBytesMax} comes back held in memory; a larger one
   * comes back as a cursor, which keeps this view's state alive until it is closed.
   */
  public RangeOutcome range(RangeQuery query, long heldBytesMax) {
    return RangeReader.read(image(), query, heldBytesMax);
  }

  /** Receives the keys of an {@link #export}. */
  @FunctionalInterface
  public interface KeyVisitor<E extends Exception> {
    void visit(KeyValue kv) throws E;
  }

  /**
   * Visits a range in key order, for a backup. Unlike {@link #range}, it reads each row only once, because it does not
   * measure the result first, and it leaves the block cache as it is.
   */
  public <E extends Exception> void export(KeyRange range, KeyVisitor<E> visitor) throws E {
    var keys = new NewestKeys(image().reading().uncached(), image().state().keyCount());
    try (var versions = keys.scan(range)) {
      for (Version version = versions.next(); version != null; version = versions.next()) {
        visitor.visit(version.kv());
      }
    }
  }

  /**
   * Returns the first rows of a range in key order, held in memory: up to the query's limit and {@code bytesMax}, but
   * at least one. Unlike {@link #range}, it counts only these rows, so its cost does not grow with the rest of the
   * range.
   */
  public RangeOutcome page(RangeQuery query, long bytesMax) {
    return RangeReader.page(image(), query, bytesMax);
  }

  /**
   * Returns the first key of a range. Unlike {@link #range}, it does not count the others, so its cost is one seek.
   *
   * @param revision a revision that is neither compacted nor in the future; 0 for the newest
   */
  public Optional<KeyValue> first(KeyRange range, long revision) {
    if (range.isEmpty()) {
      return Optional.empty();
    }
    try (var versions = image().keysAt(revision).scan(range)) {
      return Optional.ofNullable(versions.next()).map(Version::kv);
    }
  }

  /** Evaluates a transaction that has only ranges in both branches. */
  public Reply readOnlyTxn(Command.Txn txn) {
    return ReadOnlyTxn.evaluate(image(), txn);
  }

  /**
   * Returns commits from {@code fromRevision} on, up to {@code bytesMax}, with the events that {@code filter} accepts
   * by their kind and key; revisions without any are left out.
   *
   * @param withPrevKv whether events contain the previous version
   * @return empty if {@code fromRevision} is compacted
   */
  public Optional<HistoryPage> history(
      long fromRevision, BiPredicate<Event.Kind, Bytes> filter, boolean withPrevKv, int bytesMax) {
    if (fromRevision < image().state().compactedTo()) {
      return Optional.empty();
    }
    try (var reader = new HistoryReader(image(), filter, withPrevKv)) {
      return Optional.of(reader.readPage(fromRevision, bytesMax));
    }
  }

  /** Returns the leases, ordered by id. */
  public List<Lease> leases() {
    return rows(RowKey.leaseStart(), RowKey.leaseEnd(), rows -> LeaseRow.decode(rows.key(0), rows.value()));
  }

  public Optional<Lease> lease(long id) {
    byte[] rowKey = RowKey.lease(id);
    return Optional.ofNullable(image().reading().get(rowKey)).map(row -> LeaseRow.decode(rowKey, row));
  }

  /** Returns the keys attached to a lease, in key order. */
  public List<Bytes> leaseKeys(long id) {
    return rows(RowKey.attachment(id, Bytes.EMPTY), RowKey.attachmentEnd(id),
        rows -> Bytes.wrap(rows.key(1 + Long.BYTES)));
  }

  public List<Alarm> alarms() {
    return rows(RowKey.alarmStart(), RowKey.alarmEnd(), rows -> AlarmRow.decode(rows.key(0)));
  }

  /** Returns the members, ordered by unsigned id. */
  public List<Member> members() {
    return rows(RowKey.memberStart(), RowKey.memberEnd(), rows -> MemberRow.decode(rows.value()));
  }

  /** Returns the ids of removed members, which are never reused. */
  public List<Long> removedMembers() {
    return rows(RowKey.removedMemberStart(), RowKey.removedMemberEnd(), rows -> RowKey.removedMemberId(rows.key(0)));
  }

  public AuthState auth() {
    return AuthRows.read(image().reading());
  }

  public long keyCount() {
    return image().state().keyCount();
  }

  /**
   * Computes a CRC-32C over every version that a reader between the last compaction and {@code revision} can see, in
   * key order. Equal on all members with the same last compaction that have applied at least as much, whatever their
   * physical compaction has done so far.
   *
   * @param revision 0 = the current one
   */
  public HashOutcome hash(long revision) {
    StateRow state = image().state();
    long at = revision > 0 ? revision : state.revision();
    Optional<Refusal> refusal = RangeExecutor.refusal(at, state.revision(), state.compactedTo());
    if (refusal.isPresent()) {
      return new HashOutcome.Refused(refusal.get());
    }
    return new HashOutcome.Hash(Hasher.hash(image(), at), at, state.compactedTo());
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      image.release();
    }
  }

  /** Throws if the view is closed, because a read would then access freed native memory. */
  StateImage image() {
    if (closed.get()) {
      throw new IllegalStateException("the view is closed");
    }
    return image;
  }

  private <T> List<T> rows(byte[] from, byte[] to, Function<Rows, T> decode) {
    var decoded = new ArrayList<T>();
    try (Rows rows = image().reading().rows(from, to)) {
      for (; rows.valid(); rows.next()) {
        decoded.add(decode.apply(rows));
      }
    }
    return decoded;
  }
}
