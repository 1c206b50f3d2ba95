package dev.keelson.orchestrator.client.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.ObjectKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the keys of objects by name-value pairs, such as their labels. It is built by its first query, because most
 * informers get none. Guarded by its owner's lock.
 */
final class LazyIndex {
  private final Map<ObjectKey, CachedObject> objects;
  private final Function<ObjectNode, Map<String, String>> pairs;
  private final Function<ObjectKey, String> scope;
  private final Map<Term, Set<ObjectKey>> keys = new HashMap<>();
  private boolean built;

  private record Term(String scope, String name, String value) {}

  /** @param scope what a query is limited to, such as the namespace */
  LazyIndex(Map<ObjectKey, CachedObject> objects, Function<ObjectNode, Map<String, String>> pairs,
      Function<ObjectKey, String> scope) {
    this.objects = objects;
    this.pairs = pairs;
    this.scope = scope;
  }

  /** Must be called for each change of the objects. */
  void changed(ObjectKey key, Optional<ObjectNode> before, Optional<ObjectNode> after) {
    if (!built) {
      return;
    }
    var old = before.map(pairs).orElse(Map.of());
    var current = after.map(pairs).orElse(Map.of());
    if (old.equals(current)) {
      return;
    }
    old.forEach((name, value) -> keys.computeIfPresent(new Term(scope.apply(key), name, value), (_, matching) -> {
      matching.remove(key);
      return matching.isEmpty() ? null : matching;
    }));
    current.forEach((name, value) ->
        keys.computeIfAbsent(new Term(scope.apply(key), name, value), _ -> HashSet.newHashSet(1)).add(key));
  }

  /** Returns a live set that must not be modified, and is valid only until the next change. */
  Set<ObjectKey> find(String inScope, String name, String value) {
    if (!built) {
      built = true;
      objects.forEach((key, held) -> changed(key, Optional.empty(), Optional.of(held.object())));
    }
    return keys.getOrDefault(new Term(inScope, name, value), Set.of());
  }
}
