package dev.keelson.orchestrator.history.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.history.ChangeRecord.Operation;
import dev.keelson.orchestrator.history.HistoryLog;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.history.HistorySettings;
import dev.keelson.orchestrator.history.ObjectName;
import dev.keelson.orchestrator.history.read.Effects.Effect;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the last change before a problem began. Cheap enough for polling; a server has one instance. Thread-safe. */
public final class LastChanges {
  private static final Comparator<Entry> PREFERRED_LAST =
      Comparator.comparing(Changes::isByPerson).thenComparing(Changes.OLDEST_FIRST);

  /** Prefers a deletion, such as a ConfigMap's, to the later restart that reveals it; but not a pod's deletion. */
  private static final Comparator<Entry> AMONG_SUSPECTS = Comparator.comparing(Changes::isByPerson)
      .thenComparing(entry -> Changes.deletes(entry) && !entry.key().object().qualified().equals("pods"))
      .thenComparing(Changes.OLDEST_FIRST);

  private final ObjectStore store;
  private final HistorySettings settings;
  private final Supplier<Registry> registry;
  private final Access access;
  private final NotableChanges notable;
  private final Effects effects = new Effects();

  /**
   * A problem whose cause is sought.
   *
   * @param suspects the objects whose change may have caused it; they need not exist
   * @param began when the problem began; if empty, the newest change counts
   */
  public record Problem(List<ObjectName> suspects, Optional<Instant> began, Category nature) {}

  /** Decides which changes can have caused a problem. */
  public enum Category {
    /** Quota or capacity is too low for all pods. Scaling, unless to zero, causes only this kind of problem. */
    SHORTAGE,
    /** A suspect does not exist. Its deletion counts even if the pods were already broken for another reason. */
    ABSENCE,
    OTHER
  }

  public LastChanges(ObjectStore store, HistorySettings settings, Supplier<Registry> registry, Access access,
      InstantSource clock) {
    this.store = store;
    this.settings = settings;
    this.registry = registry;
    this.access = access;
    this.notable = new NotableChanges(new HistoryLog(store), clock);
  }

  /**
   * Returns for each problem, in order, the likely cause among the changes that the user may see, in the JSON of the
   * history API. A controller's scaling or deletion counts only if no person has changed a suspect. Store errors are
   * thrown as {@code Refusal}.
   */
  public List<Optional<ObjectNode>> before(User user, List<Problem> problems) {
    var suspects = problems.stream().flatMap(problem -> problem.suspects().stream()).collect(Collectors.toSet());
    List<Entry> entries = suspects.isEmpty() || !settings.isOn() || user.isIn(Names.NODES) ? List.of() : notable.read();
    var live = new LiveObjects(store, registry.get());
    var reader = effects.new Reader(live);
    var visibility = new Visibility(access, user, live::namespace);
    entries.forEach(visibility::observe);
    var byObject = entries.stream().filter(entry -> suspects.contains(entry.key().object()) && visibility.shows(entry))
        .collect(Collectors.groupingBy(entry -> entry.key().object()));
    return problems.stream().map(problem -> problem.suspects().stream()
        .flatMap(suspect -> last(byObject.getOrDefault(suspect, List.of()), problem, reader).stream())
        .max(AMONG_SUSPECTS).map(entry -> Version.of(entry).json())).toList();
  }

  /** Returns the objects that are being deleted. Checks no permissions; throws {@code Refusal} on store errors. */
  public List<ObjectName> terminating() {
    return settings.isOn() ? notable.terminating() : List.of();
  }

  /** Scaling can exhaust a quota or the nodes, but counts as the cause only if the problem's start is known. */
  private static Optional<Entry> last(List<Entry> oldestFirst, Problem problem, Effects.Reader reader) {
    if (problem.nature() == Category.ABSENCE && !oldestFirst.isEmpty() && Changes.deletes(oldestFirst.getLast())) {
      return Optional.of(oldestFirst.getLast());
    }
    var began = problem.began();
    boolean scalingCounts = problem.nature() == Category.SHORTAGE && began.isPresent();
    return IntStream.range(0, oldestFirst.size()).boxed()
        .filter(index -> began.map(time -> precedes(oldestFirst.get(index), time)).orElse(true))
        .sorted(Comparator.comparing(oldestFirst::get, PREFERRED_LAST.reversed()))
        .filter(index -> {
          var next = Optional.of(index + 1).filter(later -> later < oldestFirst.size()).map(oldestFirst::get);
          var effect = reader.of(oldestFirst.get(index), next);
          return effect == Effect.OTHER || (effect == Effect.SCALING && scalingCounts);
        }).findFirst().map(oldestFirst::get);
  }

  /** Compares whole seconds, plus one for creations and deletions, whose timestamps precede the record's time. */
  private static boolean precedes(Entry entry, Instant began) {
    boolean stamped = entry.change().operation() == Operation.CREATE || Changes.requestsDeletion(entry);
    return entry.key().millis() / 1000 <= began.getEpochSecond() + (stamped ? 1 : 0);
  }
}
