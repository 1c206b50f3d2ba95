package dev.keelson.orchestrator.history.read;

import dev.keelson.orchestrator.history.ChangeRecord.Summary;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.history.ObjectName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Reconstructs the objects at a past time from the current ones and the changes. Used by one request's thread. */
final class PastState {
  /** A deletion explains more than the edits before it, and a person's edit more than a controller's. */
  private static final Comparator<Entry> BEST_EXPLANATION_FIRST = Comparator
      .comparing((Entry entry) -> !Changes.deletes(entry))
      .thenComparing(entry -> !Changes.deletes(entry) && !Changes.isByPerson(entry))
      .thenComparing(Changes.OLDEST_FIRST);

  private final long millis;
  private final int currentMax;
  private final Map<ObjectName, Summary> current = new HashMap<>();
  private final Map<ObjectName, Entry> before = new HashMap<>();
  private final Map<ObjectName, Entry> after = new HashMap<>();
  private final Map<ObjectName, Entry> explanations = new HashMap<>();

  PastState(long millis, int currentMax) {
    this.millis = millis;
    this.currentMax = currentMax;
  }

  void add(ObjectName object, Summary summary) {
    if (summary.created() * 1000 <= millis) {
      current.put(object, summary);
    }
  }

  void add(Entry entry) {
    if (entry.key().millis() <= millis) {
      before.merge(entry.key().object(), entry, (one, other) -> isEarlier(one, other) ? other : one);
    } else {
      after.merge(entry.key().object(), entry, (one, other) -> isEarlier(one, other) ? one : other);
      explanations.merge(entry.key().object(), entry, BinaryOperator.minBy(BEST_EXPLANATION_FIRST));
    }
  }

  /** Whether the limit of current objects is exceeded. */
  boolean isFull() {
    return current.size() > currentMax;
  }

  Stream<Version> versions() {
    return Stream.concat(current.keySet().stream(), after.keySet().stream()).distinct()
        .flatMap(object -> version(object).stream());
  }

  /** Returns the later change that best explains why the object differs now. */
  Optional<Version> next(ObjectName object) {
    return Optional.ofNullable(explanations.get(object)).map(Version::of);
  }

  private Optional<Version> version(ObjectName object) {
    var next = after.get(object);
    var found = next == null ? Optional.ofNullable(current.get(object)) : next.change().replaced();
    return found.map(summary -> Version.found(object, summary, Optional.ofNullable(before.get(object))))
        .filter(version -> version.millis() <= millis);
  }

  private static boolean isEarlier(Entry one, Entry other) {
    return one.change().revision() < other.change().revision();
  }
}
