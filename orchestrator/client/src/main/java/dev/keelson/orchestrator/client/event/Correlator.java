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
  private final Map<Spam, Bucket> buckets = remembered();
  private final Map<Family, Similar> families = remembered();
  private final Map<Same, Written> written = remembered();

  sealed interface Verdict {
    record Drop() implements Verdict {}

    record Create(Same same, String message) implements Verdict {}

    /** Updates the count of an existing Event. */
    record Count(Same same, Written written, String message) implements Verdict {}
  }

  record Spam(EventSource source, Subject about) {}

  record Family(EventSource source, Subject about, EventType type, String reason) {}

  /** The key of events that are counted as repetitions of one Event. */
  record Same(Family family, String part, String message) {}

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

  Verdict correlate(EventSource source, ObjectEvent event) {
    var about = event.about().whateverVersion();
    if (!buckets.computeIfAbsent(new Spam(source, about), _ -> new Bucket(event.at())).take(event.at())) {
      return new Verdict.Drop();
    }
    var family = new Family(source, about, event.type(), event.reason());
    boolean many = isOneOfMany(family, event);
    var same = new Same(family, event.part(), many ? "" : event.message());
    var text = many ? "(combined from similar events): " + event.message() : event.message();
    return Optional.ofNullable(written.get(same))
        .<Verdict>map(before -> new Verdict.Count(same, new Written(before.name(), before.count() + 1), text))
        .orElseGet(() -> new Verdict.Create(same, text));
  }

  private boolean isOneOfMany(Family family, ObjectEvent event) {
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

  void written(Same same, Written now) {
    written.put(same, now);
  }

  /** Forgets a deleted Event, so that the next occurrence creates a new one. */
  void forget(Same same) {
    written.remove(same);
  }

  private static <K, V> Map<K, V> remembered() {
    return new LinkedHashMap<>(16, 0.75f, true) {
      private static final long serialVersionUID = 1;

      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > Limits.REMEMBERED_MAX;
      }
    };
  }
}
