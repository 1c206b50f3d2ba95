package dev.keelson.agent.environment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The last version that was read of each object: all that pods keep, and a bounded number of others. Any thread. */
final class KnownObjects {
  private static final int OTHERS_MAX = 256;

  /** The least recently used first. */
  private final Map<Reference, List<ObjectNode>> versions = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<String, Set<Reference>> keptByPod = new HashMap<>();
  private final Map<Reference, Integer> keepers = new HashMap<>();

  synchronized Optional<List<ObjectNode>> get(Reference reference) {
    return Optional.ofNullable(versions.get(reference));
  }

  synchronized void put(Reference reference, List<ObjectNode> version) {
    versions.put(reference, version);
    for (var known = versions.keySet().iterator(); versions.size() > keepers.size() + OTHERS_MAX; ) {
      if (!keepers.containsKey(known.next())) {
        known.remove();
      }
    }
  }

  synchronized void keep(String podUid, Set<Reference> references) {
    release(podUid);
    keptByPod.put(podUid, references);
    references.forEach(each -> keepers.merge(each, 1, Integer::sum));
  }

  synchronized void release(String podUid) {
    keptByPod.getOrDefault(podUid, Set.of())
        .forEach(each -> keepers.computeIfPresent(each, (_, count) -> count == 1 ? null : count - 1));
    keptByPod.remove(podUid);
  }
}
