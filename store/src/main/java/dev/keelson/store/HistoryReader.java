package dev.keelson.store;

import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Commit;
import dev.keelson.store.model.Event;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.model.Limits;
import dev.keelson.store.model.StoreFailure;
import dev.keelson.store.mvcc.Version;
import dev.keelson.store.row.EventRow;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.row.StateRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads past events, each with the version that it created. One thread reads one page, and then closes the reader. All
 * look-ups share one cursor: opening one for each event would cost more than the look-up.
 */
final class HistoryReader implements AutoCloseable {
  private final StateImage image;
  private final BiPredicate<Event.Kind, Bytes> filter;
  private final boolean withPrevKv;
  private final Rows history;
  /** The size of the previous versions in the revision that is being read. */
  private long previousBytes;
  /** The size of all events of that revision. */
  private long revisionBytes;

  HistoryReader(StateImage image, BiPredicate<Event.Kind, Bytes> filter, boolean withPrevKv) {
    this.image = image;
    this.filter = filter;
    this.withPrevKv = withPrevKv;
    this.history = image.reading().rows(RowKey.historyStart(Bytes.EMPTY), RowKey.historyEnd(KeyRange.ALL));
  }

  @Override
  public void close() {
    history.close();
  }

  /** Returns whole revisions from {@code from} on, until {@code bytesMax} or the limit of scanned events is reached. */
  HistoryPage readPage(long from, int bytesMax) {
    if (wasImportedAt(from)) {
      return new HistoryPage(List.of(), from + 1, true);
    }
    long end = image.state().revision() + 1;
    var commits = new ArrayList<Commit>();
    var events = new ArrayList<Event>();
    long revision = from;
    long bytes = 0;
    int scanned = 0;
    try (Rows rows = image.reading().rows(RowKey.event(from, 0), RowKey.event(end, 0))) {
      for (; rows.valid(); rows.next()) {
        var row = EventRow.decode(rows.key(0), rows.value());
        if (row.revision() != revision) {
          addCommit(commits, revision, events);
          revision = row.revision();
          previousBytes = 0;
          revisionBytes = 0;
          if (bytes >= bytesMax || scanned >= Limits.HISTORY_EVENTS_SCANNED_MAX) {
            return new HistoryPage(commits, revision);
          }
        }
        scanned++;
        if (filter.test(kind(row), row.key())) {
          bytes += add(events, row);
          if (revisionBytes > Limits.HISTORY_REVISION_BYTES_MAX) {
            return commits.isEmpty()
                ? new HistoryPage(List.of(), revision + 1, true)
                : new HistoryPage(commits, revision);
          }
        }
      }
    }
    addCommit(commits, revision, events);
    return new HistoryPage(commits, end);
  }

  /**
   * Whether the state was copied from elsewhere at that revision, without its history. Revisions that were written here
   * have events, which compaction to that revision keeps.
   */
  private boolean wasImportedAt(long revision) {
    if (revision != image.state().compactedTo() || revision == StateRow.INITIAL.revision()) {
      return false;
    }
    try (Rows rows = image.reading().rows(RowKey.event(revision, 0), RowKey.event(revision + 1, 0))) {
      return !rows.valid();
    }
  }

  private static void addCommit(List<Commit> commits, long revision, List<Event> events) {
    if (!events.isEmpty()) {
      commits.add(new Commit(revision, events, false));
      events.clear();
    }
  }

  private static Event.Kind kind(EventRow row) {
    return row.kind() == EventRow.Kind.DELETED ? Event.Kind.DELETE : Event.Kind.PUT;
  }

  /** Returns the size of the event. */
  private long add(List<Event> events, EventRow row) {
    Event.Kind kind = kind(row);
    KeyValue kv = kind == Event.Kind.DELETE
        ? KeyValue.tombstone(row.key(), row.revision())
        : createdVersion(row);
    if (kv == null) {
      return 0;
    }
    Optional<KeyValue> replaced = withPrevKv && kv.createRevision() != row.revision() ? previousVersion(row)
        : Optional.empty();
    int replacedBytes = replaced.map(KeyValue::wireSize).orElse(0);
    previousBytes += replacedBytes;
    events.add(new Event(kind, kv, replaced));
    long bytes = (long) kv.wireSize() + replacedBytes;
    revisionBytes += bytes + Limits.EVENT_OVERHEAD_BYTES;
    return bytes;
  }

  /**
   * Returns the version that the event created: the current one, or the first that was superseded after it. Returns
   * null if history is compacted to the event's revision, and that revision also superseded the version.
   */
  private @Nullable KeyValue createdVersion(EventRow event) {
    byte[] current = image.reading().get(RowKey.current(event.key()));
    if (current != null) {
      var version = new Version(event.key(), current);
      if (wasCreatedBy(version, event)) {
        return version.kv();
      }
    }
    boolean compacted = event.revision() <= image.state().compactedTo();
    Version superseded = compacted
        ? supersededFrom(event.key(), event.revision() + 1, 0)
        : supersededFrom(event.key(), event.revision(), event.sub() + 1);
    if (superseded != null && wasCreatedBy(superseded, event)) {
      return superseded.kv();
    }
    if (compacted) {
      return null;
    }
    throw new StoreFailure("the version of " + event.key() + " is missing for event " + event.revision() + "/"
        + event.sub() + ": the store is damaged");
  }

  private static boolean wasCreatedBy(Version version, EventRow event) {
    return version.sub() == event.sub() && version.modRevision() == event.revision();
  }

  /** Returns the version that was visible one revision earlier, if it is not compacted and fits into memory. */
  private Optional<KeyValue> previousVersion(EventRow event) {
    long earlier = event.revision() - 1;
    if (earlier < image.state().compactedTo() || previousBytes >= Limits.HISTORY_PREVIOUS_BYTES_MAX) {
      return Optional.empty();
    }
    // This revision has changed the key, so what was there before it is not current any more.
    Version superseded = supersededFrom(event.key(), event.revision(), 0);
    return superseded != null && superseded.modRevision() <= earlier
        ? Optional.of(superseded.kv())
        : Optional.empty();
  }

  /** Returns the first version of {@code key} that was superseded at ({@code revision}, {@code sub}) or later. */
  private @Nullable Version supersededFrom(Bytes key, long revision, int sub) {
    history.seek(RowKey.history(key, revision, sub));
    return history.valid() && RowKey.historyKey(history.key(0)).equals(key)
        ? new Version(key, history.value())
        : null;
  }
}
