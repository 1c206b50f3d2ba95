package dev.keelson.agent.pod.environment;

import static java.util.Comparator.comparingLong;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Caches the last version read of each object: all objects that pods have pinned with {@link #pin}, and a bounded
 * number of others. Beyond a total size the largest are dropped, so that one tenant's ConfigMaps neither fill the heap
 * nor displace small objects. Thread-safe.
 */
final class ObjectCache {
  private static final int OTHERS_MAX = 256;
  private static final long BYTES_MAX = 32 << 20;

  /** The heap size of a JSON field or element, apart from its text. */
  private static final int NODE_BYTES = 64;

  private record Version(List<ObjectNode> objects, long bytes) {}

  /** The least recently used first. */
  private final Map<Reference, Version> versions = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<String, Set<Reference>> keptByPod = new HashMap<>();
  private final Map<Reference, Integer> podCounts = new HashMap<>();

  synchronized Optional<List<ObjectNode>> get(Reference reference) {
    return Optional.ofNullable(versions.get(reference)).map(Version::objects);
  }

  synchronized void put(Reference reference, List<ObjectNode> version) {
    versions.put(reference, new Version(version, version.stream().mapToLong(ObjectCache::bytes).sum()));
    for (var known = versions.keySet().iterator(); versions.size() > podCounts.size() + OTHERS_MAX; ) {
      if (!podCounts.containsKey(known.next())) {
        known.remove();
      }
    }
    while (versions.values().stream().mapToLong(Version::bytes).sum() > BYTES_MAX) {
      versions.remove(Collections.max(versions.entrySet(), comparingLong(each -> each.getValue().bytes())).getKey());
    }
  }

  private static long bytes(JsonNode node) {
    return NODE_BYTES + (node.isTextual() ? node.textValue().length() : 0)
        + node.propertyStream().mapToLong(field -> field.getKey().length()).sum()
        + node.valueStream().mapToLong(ObjectCache::bytes).sum();
  }

  synchronized void pin(String podUid, Set<Reference> references) {
    release(podUid);
    keptByPod.put(podUid, references);
    references.forEach(each -> podCounts.merge(each, 1, Integer::sum));
  }

  synchronized void release(String podUid) {
    keptByPod.getOrDefault(podUid, Set.of())
        .forEach(each -> podCounts.computeIfPresent(each, (_, count) -> count == 1 ? null : count - 1));
    keptByPod.remove(podUid);
  }
}
