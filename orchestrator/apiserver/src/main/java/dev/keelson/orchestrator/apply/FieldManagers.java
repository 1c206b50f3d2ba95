package dev.keelson.orchestrator.apply;

import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.apply.typed.Changes;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The managers of one object's fields. One request's thread uses an instance. */
final class FieldManagers {
  /** The manager of merged entries (apimachinery's capManagers). */
  private static final String ANCIENT = "ancient-changes";

  private final Map<FieldManager, ManagerFields> claims = new LinkedHashMap<>();

  Map<FieldManager, ManagerFields> claims() {
    return claims;
  }

  boolean isEmpty() {
    return claims.isEmpty();
  }

  Optional<ManagerFields> of(FieldManager manager) {
    return Optional.ofNullable(claims.get(manager));
  }

  /** Sets a manager's fields, or removes the manager if it has none. */
  void put(FieldManager manager, ManagerFields claim) {
    if (claim.fields().isEmpty()) {
      claims.remove(manager);
    } else {
      claims.put(manager, claim);
    }
  }

  /**
   * Returns the written fields that other managers own, by manager.
   *
   * @param changes returns the changes as seen in a manager's apiVersion
   */
  Map<FieldManager, FieldSet> conflicts(FieldManager self, Function<String, Changes> changes) {
    var conflicts = new LinkedHashMap<FieldManager, FieldSet>();
    claims.entrySet().stream()
        .filter(entry -> !entry.getKey().equals(self))
        .sorted(Map.Entry.comparingByKey(FieldManager.ORDER))
        .forEach(entry -> {
          var claim = entry.getValue();
          var both = claim.fields().intersection(changes.apply(claim.apiVersion()).written());
          if (!both.isEmpty()) {
            conflicts.put(entry.getKey(), both);
          }
        });
    return conflicts;
  }

  /** Removes the written and the removed fields from all managers except {@code self}. */
  void release(Function<String, Changes> changes, Optional<FieldManager> self) {
    claims.replaceAll((manager, claim) -> {
      if (self.isPresent() && self.get().equals(manager)) {
        return claim;
      }
      var seen = changes.apply(claim.apiVersion());
      return claim.with(claim.fields().difference(seen.written()).difference(seen.removed()));
    });
    claims.values().removeIf(claim -> claim.fields().isEmpty());
  }

  /** Merges the oldest entries of ordinary writes, version by version, until there are few enough. */
  void cap() {
    var updaters = claims.entrySet().stream()
        .filter(entry -> entry.getKey().operation() == Operation.UPDATE)
        .sorted(Comparator.comparing((Map.Entry<FieldManager, ManagerFields> entry) -> entry.getValue().time())
            .thenComparing(Map.Entry.comparingByKey(FieldManager.ORDER)))
        .toList();
    var excess = updaters.size() - Limits.UPDATERS_MAX;
    var oldestByVersion = new LinkedHashMap<String, FieldManager>();
    for (var entry : updaters) {
      if (excess <= 0) {
        return;
      }
      var claim = entry.getValue();
      var first = oldestByVersion.putIfAbsent(claim.apiVersion(), entry.getKey());
      if (first != null && !first.equals(entry.getKey())) {
        claims.remove(entry.getKey());
        var bucket = new FieldManager(ANCIENT, Operation.UPDATE, claim.apiVersion(), "");
        // A merged entry may exist already, and need not sort first if all entries have the same time.
        var known = claims.containsKey(bucket) ? bucket : first;
        var older = Optional.ofNullable(claims.remove(known)).map(ManagerFields::fields).orElse(FieldSet.EMPTY);
        claims.put(bucket, claim.with(claim.fields().union(older)));
        oldestByVersion.put(claim.apiVersion(), bucket);
        excess--;
      }
    }
  }
}
