package dev.keelson.orchestrator.scheduler.snapshot;

import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches how many pods of a node match the most recent selectors. For each scheduled pod all nodes are counted again,
 * but only few of them have changed. Owned by the scheduling thread.
 */
public final class Tallies {
  /** As many workloads as usually grow at the same time. */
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

  /** False if no pod has a label with this {@link #hash}. It visits the pods only once, whatever is asked. */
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
   * The number that is known, or is counted now.
   *
   * @param kind says exactly what is counted; quickest when it is interned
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

  /** What is remembered makes no difference between nodes. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Tallies;
  }

  @Override
  public int hashCode() {
    return 0;
  }
}
