package dev.keelson.orchestrator.scheduler.snapshot;

import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches how many pods of a node match the most recent selectors. For each scheduled pod all nodes are counted again,
 * but only few of them have changed. Only the thread that owns the {@link ClusterState} uses it.
 */
public final class Tallies {
  /** The cache size: about as many workloads as usually scale up at the same time. */
  private static final int KINDS_MAX = 16;

  private static final String[] NONE = {};

  private String[] kinds = NONE;
  private int[] numbers = {};

  /** How many entries were added; the oldest is overwritten. */
  private int asked;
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
   * @param kind the cache key, which must identify what is counted; fastest if interned
   */
  public int of(String kind, NodeInfo node, ToIntFunction<NodeInfo> count) {
    for (int i = 0; i < Math.min(asked, KINDS_MAX); i++) {
      if (kinds[i].equals(kind)) {
        return numbers[i];
      }
    }
    if (asked == 0) {
      kinds = new String[KINDS_MAX];
      numbers = new int[KINDS_MAX];
    }
    int number = count.applyAsInt(node);
    kinds[asked % KINDS_MAX] = kind;
    numbers[asked % KINDS_MAX] = number;
    asked++;
    return number;
  }

  /** Treats all caches as equal, so that they do not affect the equality of nodes. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Tallies;
  }

  @Override
  public int hashCode() {
    return 0;
  }
}
