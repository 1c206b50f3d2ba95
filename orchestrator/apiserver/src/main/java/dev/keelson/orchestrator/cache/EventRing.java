package dev.keelson.orchestrator.cache;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The newest events of a resource, numbered consecutively: written by {@link Feed}, read by every watcher at its own
 * position.
 *
 * <p>There is no queue for each watcher. When the ring is full, it overwrites its oldest events, and a watcher that had
 * not read them notices that from their numbers. So readers need no lock: a slot contains an event with its number, and
 * a reader that finds another number is too late.
 */
final class EventRing {
  private record Numbered(long number, CacheEvent event) {}

  /**
   * The state that readers use.
   *
   * @param first the number of the oldest remaining event
   * @param end one more than the number of the newest
   * @param floor all events after this revision are in the ring
   */
  private record Bounds(AtomicReferenceArray<@Nullable Numbered> slots, long first, long end, long floor) {}

  private final AtomicReference<Bounds> bounds;
  private final Consumer<CacheEvent> onEvicted;

  /** Only the feed's thread uses it. */
  private long bytes;

  /** @param onEvicted is notified of each event that is dropped, on the feed's thread */
  EventRing(Consumer<CacheEvent> onEvicted) {
    this.onEvicted = onEvicted;
    bounds = new AtomicReference<>(new Bounds(new AtomicReferenceArray<>(Limits.RING_EVENTS_MIN), 0, 0, 0));
  }

  /** Marks the events up to {@code revision} as unavailable, so that watches from before it are rejected. */
  void raiseFloor(long revision) {
    Bounds now = bounds.get();
    bounds.set(new Bounds(now.slots(), now.first(), now.end(), Math.max(now.floor(), revision)));
  }

  /** Drops all events and restarts at {@code revision}, which may be lower than before. Only the feed calls it. */
  void restart(long revision) {
    long end = end();
    bytes = 0;
    bounds.set(new Bounds(new AtomicReferenceArray<>(Limits.RING_EVENTS_MIN), end, end, revision));
  }

  /**
   * Appends an event. Only the feed calls it, in revision order except for events before the last {@link #raiseFloor}.
   *
   * @param objects the current number of objects of the resource
   */
  void add(CacheEvent event, int objects) {
    long bytesMax = Math.max(Limits.RING_BYTES_MAX, objects * Limits.RING_BYTES_PER_OBJECT);
    Bounds now = bounds.get();
    long first = now.first();
    long floor = now.floor();
    bytes += event.bytes();
    while (first < now.end() && (bytes > bytesMax || now.end() - first >= Limits.RING_EVENTS_MAX)) {
      CacheEvent oldest = take(now, first++);
      bytes -= oldest.bytes();
      floor = Math.max(floor, oldest.revision());
      onEvicted.accept(oldest);
    }
    AtomicReferenceArray<@Nullable Numbered> slots = now.end() - first == now.slots().length()
        ? grown(now.slots(), first, now.end())
        : now.slots();
    slots.set(slot(slots, now.end()), new Numbered(now.end(), event));
    bounds.set(new Bounds(slots, first, now.end() + 1, floor));
  }

  /** Returns the oldest revision after which a watch can start. */
  long floor() {
    return bounds.get().floor();
  }

  /** Returns the number that the next event will have. */
  long end() {
    return bounds.get().end();
  }

  /** Returns the number of the first event after {@code revision}, or {@link #end} if there is none. */
  long numberAfter(long revision) {
    Bounds now = bounds.get();
    long low = now.first();
    long high = now.end();
    while (low < high) {
      long middle = (low + high) >>> 1;
      Numbered event = now.slots().get(slot(now.slots(), middle));
      // An event that was overwritten meanwhile counts as too old.
      if (event == null || event.number() != middle || event.event().revision() <= revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns the event with a number below {@link #end}; empty if it has been dropped. */
  Optional<CacheEvent> event(long number) {
    Bounds now = bounds.get();
    if (number < now.first()) {
      return Optional.empty();
    }
    Numbered found = now.slots().get(slot(now.slots(), number));
    return found == null || found.number() != number ? Optional.empty() : Optional.of(found.event());
  }

  private static CacheEvent take(Bounds now, long number) {
    Numbered taken = now.slots().getAndSet(slot(now.slots(), number), null);
    if (taken == null || taken.number() != number) {
      throw new IllegalStateException("the watch cache has lost event " + number);
    }
    return taken.event();
  }

  private static AtomicReferenceArray<@Nullable Numbered> grown(
      AtomicReferenceArray<@Nullable Numbered> slots, long first, long end) {
    var larger = new AtomicReferenceArray<@Nullable Numbered>(slots.length() * 2);
    for (long number = first; number < end; number++) {
      larger.set(slot(larger, number), slots.get(slot(slots, number)));
    }
    return larger;
  }

  /** Lengths are powers of two. */
  private static int slot(AtomicReferenceArray<@Nullable Numbered> slots, long number) {
    return (int) (number & (slots.length() - 1));
  }
}
