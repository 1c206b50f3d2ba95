package dev.keelson.orchestrator.scheduler.snapshot;

import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches how many pods of a node match the most recent selectors. For each scheduled pod all nodes are counted again,
 * but only few of them have changed. Only the thread that owns the {@link ClusterState} uses it.
 */
public final class MatchCountCache {
  /** The cache size: about as many workloads as usually scale up at the same time. */
  private static final int ENTRIES_MAX = 16;

  private static final String[] NONE = {};

  private String[] keys = NONE;
  private int[] numbers = {};

  /** How many entries were added; the oldest is overwritten. */
  private int added;
  /** The {@link #hash} of each label of each pod. */
  private int @Nullable [] labels;

  public static int hash(String namespace, String key, String value) {
    return (namespace.hashCode() * 8_191 + key.hashCode()) * 524_287 + value.hashCode();
  }

  /** Whether a pod may have a label with this {@link #hash}. Only the first call visits the pods. */
  public boolean mayHave(int label, NodeInfo node) {
    int[] known = labels;
    if (known == null) {
      known = node.pods().stream().map(PodInfo::id).flatMapToInt(id -> id.labels().entrySet().stream()
          .mapToInt(each -> hash(id.namespace(), each.getKey(), each.getValue()))).toArray();
      labels = known;
    }
    for (int each : known) {
      if (each == label) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns a cached count, or computes and caches it.
   *
   * @param cacheKey the cache key, which must identify what is counted; fastest if interned
   */
  public int of(String cacheKey, NodeInfo node, ToIntFunction<NodeInfo> count) {
    for (int i = 0; i < Math.min(added, ENTRIES_MAX); i++) {
      if (keys[i].equals(cacheKey)) {
        return numbers[i];
      }
    }
    if (added == 0) {
      keys = new String[ENTRIES_MAX];
      numbers = new int[ENTRIES_MAX];
    }
    int number = count.applyAsInt(node);
    keys[added % ENTRIES_MAX] = cacheKey;
    numbers[added % ENTRIES_MAX] = number;
    added++;
    return number;
  }

  /** Treats all caches as equal, so that they do not affect the equality of nodes. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MatchCountCache;
  }

  @Override
  public int hashCode() {
    return 0;
  }
}
