package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.entry.Entries;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.query.Selection;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One change of one object, before and after. Watchers with different selectors may see it differently, as at most
 * three {@link Change}s. Thread-safe.
 */
final class CacheEvent {
  private final long revision;
  private final long receivedRevision;
  private final Optional<Entry> before;
  private final Optional<Entry> after;
  private final AtomicReference<@Nullable Change> added = new AtomicReference<>();
  private final AtomicReference<@Nullable Change> modified = new AtomicReference<>();
  private final AtomicReference<@Nullable Change> deleted = new AtomicReference<>();

  /**
   * @param receivedRevision the resourceVersion that watchers get for a deletion. A client resumes after the last one
   *     it got, so this is lower than {@code revision} while more events of that revision follow
   */
  CacheEvent(long revision, long receivedRevision, Optional<Entry> before, Optional<Entry> after) {
    this.revision = revision;
    this.receivedRevision = receivedRevision;
    this.before = before;
    this.after = after;
  }

  long revision() {
    return revision;
  }

  Optional<Entry> before() {
    return before;
  }

  Optional<Entry> after() {
    return after;
  }

  /** Whether a watcher that has received everything up to {@code after} needs another revision for this event. */
  boolean isDeliveredBefore(long after) {
    return receivedRevision < after;
  }

  /** Returns the memory that this event retains, which is mostly its object. */
  long bytes() {
    return (long) Limits.EVENT_OVERHEAD_BYTES + after.or(() -> before).map(Entry::length).orElse(0);
  }

  /** Compresses the object if it is still current, because it is rarely read once watchers have got the event. */
  void compress(Entries present) {
    after.filter(entry -> present.find(entry.key()).filter(entry::equals).isPresent()).ifPresent(Entry::compress);
  }

  /** Returns the change for a watcher; empty if its selection matches neither the old nor the new object. */
  Optional<Change> seenBy(Selection selection) {
    boolean matchedBefore = before.isPresent() && selection.selects(before.get());
    boolean matchesNow = after.isPresent() && selection.selects(after.get());
    if (matchesNow) {
      return Optional.of(matchedBefore
          ? shared(modified, Change.Type.MODIFIED, after.get())
          : shared(added, Change.Type.ADDED, after.get()));
    }
    return matchedBefore ? Optional.of(deleted(before.get())) : Optional.empty();
  }

  private Change deleted(Entry last) {
    Change known = deleted.get();
    return known != null ? known : shared(deleted, Change.Type.DELETED, last.withRevision(receivedRevision));
  }

  private static Change shared(AtomicReference<@Nullable Change> slot, Change.Type type, Entry object) {
    Change known = slot.get();
    if (known != null) {
      return known;
    }
    var created = new Change(type, object);
    Change first = slot.compareAndExchange(null, created);
    return first == null ? created : first;
  }
}
