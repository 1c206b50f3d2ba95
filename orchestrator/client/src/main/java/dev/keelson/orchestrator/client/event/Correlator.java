package dev.keelson.orchestrator.client.event;

import dev.keelson.orchestrator.client.event.ObjectEvent.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Limits and aggregates events, like client-go's correlator. It drops events if a source reports too many about an
 * object, combines events that differ only in their message after the tenth, and counts repeated ones. Only the worker
 * "events" uses it.
 */
final class Correlator {
  private final Map<SpamKey, Bucket> buckets = lruMap();
  private final Map<AggregateKey, Similar> families = lruMap();
  private final Map<EventKey, Written> written = lruMap();

  sealed interface Action {
    record Drop() implements Action {}

    record Create(EventKey same, String message) implements Action {}

    /** Updates the count of an existing Event. */
    record Count(EventKey same, Written written, String message) implements Action {}
  }

  record SpamKey(EventSource source, Subject about) {}

  record AggregateKey(EventSource source, Subject about, EventType type, String reason) {}

  /** The key of events that are counted as repetitions of one Event. */
  record EventKey(AggregateKey family, String part, String message) {}

  record Written(String name, int count) {}

  private static final class Bucket {
    double tokens = Limits.BURST;
    Instant filled;

    Bucket(Instant now) {
      filled = now;
    }

    boolean take(Instant now) {
      double refilled = (double) Duration.between(filled, now).toMillis() / Limits.REFILL.toMillis();
      tokens = Math.min(Limits.BURST, tokens + refilled);
      filled = now;
      boolean has = tokens >= 1;
      tokens -= has ? 1 : 0;
      return has;
    }
  }

  private record Similar(Set<String> messages, Instant last) {}

  Action correlate(EventSource source, ObjectEvent event) {
    var about = event.about().withoutVersion();
    if (!buckets.computeIfAbsent(new SpamKey(source, about), _ -> new Bucket(event.at())).take(event.at())) {
      return new Action.Drop();
    }
    var family = new AggregateKey(source, about, event.type(), event.reason());
    boolean combine = recordSimilar(family, event);
    var same = new EventKey(family, event.part(), combine ? "" : event.message());
    var text = combine ? "(combined from similar events): " + event.message() : event.message();
    return Optional.ofNullable(written.get(same))
        .<Action>map(before -> new Action.Count(same, new Written(before.name(), before.count() + 1), text))
        .orElseGet(() -> new Action.Create(same, text));
  }

  private boolean recordSimilar(AggregateKey family, ObjectEvent event) {
    var similar = families.get(family);
    if (similar == null || Duration.between(similar.last(), event.at()).compareTo(Limits.SIMILAR_WINDOW) > 0) {
      similar = new Similar(new HashSet<>(), event.at());
    }
    if (similar.messages().size() < Limits.SIMILAR_MAX) {
      similar.messages().add(event.message());
    }
    families.put(family, new Similar(similar.messages(), event.at()));
    return similar.messages().size() >= Limits.SIMILAR_MAX;
  }

  void recordWritten(EventKey same, Written now) {
    written.put(same, now);
  }

  /** Forgets a deleted Event, so that the next occurrence creates a new one. */
  void forget(EventKey same) {
    written.remove(same);
  }

  private static <K, V> Map<K, V> lruMap() {
    return new LinkedHashMap<>(16, 0.75f, true) {
      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > Limits.CACHE_SIZE;
      }
    };
  }
}
