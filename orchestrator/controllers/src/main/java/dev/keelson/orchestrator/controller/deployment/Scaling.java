package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Distributes pods when a Deployment was scaled, without continuing the rollout. If several ReplicaSets have pods, they
 * are scaled in proportion, so that scaling up does not favour a new template that may be faulty.
 */
final class Scaling {
  private final Rollout rollout;
  private final Bounds bounds;

  Scaling(Rollout rollout) {
    this.rollout = rollout;
    this.bounds = rollout.bounds();
  }

  /** Returns the new sizes, including unchanged ones of ReplicaSets whose annotations need an update. */
  Map<ReplicaSet, Integer> sizes() {
    var only = onlyOne();
    if (only.isPresent()) {
      return Sets.replicas(only.get()) == bounds.replicas() ? Map.of() : Map.of(only.get(), bounds.replicas());
    }
    if (rollout.newest().filter(this::isSaturated).isPresent()) {
      var none = new LinkedHashMap<ReplicaSet, Integer>();
      Sets.active(rollout.old()).forEach(set -> none.put(set, 0));
      return none;
    }
    return rollout.recreates() ? Map.of() : proportional();
  }

  /** Returns the only ReplicaSet with pods, or the latest if none has any. Empty if several have pods. */
  private Optional<ReplicaSet> onlyOne() {
    var active = Sets.active(rollout.all());
    return switch (active.size()) {
      case 0 -> rollout.newest().or(() -> rollout.old().stream().max(Sets.BY_AGE));
      case 1 -> Optional.of(active.getFirst());
      default -> Optional.empty();
    };
  }

  private boolean isSaturated(ReplicaSet set) {
    int wanted = bounds.replicas();
    return Sets.replicas(set) == wanted && Annotations.desired(set).orElse(-1) == wanted
        && Sets.available(set) == wanted;
  }

  private Map<ReplicaSet, Integer> proportional() {
    int allowed = bounds.replicas() > 0 ? bounds.most() : 0;
    int toAdd = allowed - Sets.replicas(rollout.all());
    int added = 0;
    var sizes = new LinkedHashMap<ReplicaSet, Integer>();
    for (var set : sorted(toAdd)) {
      int share = share(set, toAdd, added);
      sizes.put(set, Sets.replicas(set) + share);
      added += share;
    }
    int leftOver = toAdd - added;
    sizes.entrySet().stream().findFirst()
        .ifPresent(first -> first.setValue(Math.max(0, first.getValue() + leftOver)));
    return sizes;
  }

  /** Sorts by size, largest first. Ties go to the newer when scaling up, and to the older when scaling down. */
  private List<ReplicaSet> sorted(int toAdd) {
    var largest = Comparator.<ReplicaSet>comparingInt(Sets::replicas).reversed();
    return Sets.active(rollout.all()).stream()
        .sorted(largest.thenComparing(toAdd > 0 ? Sets.BY_AGE.reversed() : Sets.BY_AGE))
        .toList();
  }

  private int share(ReplicaSet set, int toAdd, int added) {
    if (toAdd == 0 || toAdd == added) {
      return 0;
    }
    int rest = toAdd - added;
    return toAdd > 0 ? Math.min(fraction(set), rest) : Math.max(fraction(set), rest);
  }

  /** Returns the change in size that keeps the share that the ReplicaSet had when it was last scaled. */
  private int fraction(ReplicaSet set) {
    int size = Sets.replicas(set);
    if (bounds.replicas() == 0) {
      return -size;
    }
    int whole = Annotations.most(set).orElse(0);
    if (whole == 0) {
      whole = rollout.deployment().status().replicas();
    }
    return whole == 0 ? 0 : (int) Math.round((double) size * bounds.most() / whole) - size;
  }
}
