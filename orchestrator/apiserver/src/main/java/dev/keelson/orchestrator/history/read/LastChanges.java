package dev.keelson.orchestrator.history.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.history.ChangeRecord.Operation;
import dev.keelson.orchestrator.history.HistoryLog;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.history.HistorySettings;
import dev.keelson.orchestrator.history.ObjectName;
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

/** Finds the last change before a problem began. Cheap enough for polling; a server has one instance. Any thread. */
public final class LastChanges {
  private static final Comparator<Entry> PREFERRED_LAST =
      Comparator.comparing(Changes::isByPerson).thenComparing(Changes.OLDEST_FIRST);

  /** A missing ConfigMap matters more than the later restart that has revealed it. Deleted pods are replaced. */
  private static final Comparator<Entry> AMONG_SUSPECTS = Comparator.comparing(Changes::isByPerson)
      .thenComparing(entry -> Changes.deletes(entry) && !entry.key().object().qualified().equals("pods"))
      .thenComparing(Changes.OLDEST_FIRST);

  private final ObjectStore store;
  private final HistorySettings settings;
  private final Supplier<Registry> registry;
  private final Access access;
  private final NotableChanges notable;

  /**
   * One problem.
   *
   * @param suspects the objects whose change may have caused it; they need not exist
   * @param began empty if that is not known; then the newest change counts
   */
  public record Problem(List<ObjectName> suspects, Optional<Instant> began) {}

  public LastChanges(ObjectStore store, HistorySettings settings, Supplier<Registry> registry, Access access,
      InstantSource clock) {
    this.store = store;
    this.settings = settings;
    this.registry = registry;
    this.access = access;
    this.notable = new NotableChanges(new HistoryLog(store), clock);
  }

  /**
   * For each problem, in their order, a change that the user may see, as the history's routes list it. A controller's
   * scaling or deletion counts only if no person has changed a suspect. Throws the store's refusals.
   */
  public List<Optional<ObjectNode>> before(User user, List<Problem> problems) {
    var suspects = problems.stream().flatMap(problem -> problem.suspects().stream()).collect(Collectors.toSet());
    List<Entry> entries = suspects.isEmpty() || !settings.isOn() || user.isIn(Names.NODES) ? List.of() : notable.read();
    var visibility = new Visibility(access, user, new LiveObjects(store, registry.get())::namespace);
    entries.forEach(visibility::notice);
    var byObject = entries.stream().filter(entry -> suspects.contains(entry.key().object()) && visibility.shows(entry))
        .collect(Collectors.groupingBy(entry -> entry.key().object()));
    return problems.stream().map(problem -> problem.suspects().stream()
        .flatMap(suspect -> byObject.getOrDefault(suspect, List.of()).stream()
            .filter(entry -> problem.began().map(began -> precedes(entry, began)).orElse(true))
            .max(PREFERRED_LAST).stream())
        .max(AMONG_SUSPECTS).map(entry -> Version.of(entry).json())).toList();
  }

  /** Times in objects are cut to whole seconds, and those of creation and deletion are taken before the record's. */
  private static boolean precedes(Entry entry, Instant began) {
    boolean stamped = entry.change().operation() == Operation.CREATE || Changes.requestsDeletion(entry);
    return entry.key().millis() / 1000 <= began.getEpochSecond() + (stamped ? 1 : 0);
  }
}
