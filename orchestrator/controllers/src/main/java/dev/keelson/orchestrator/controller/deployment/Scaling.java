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
    var only = activeOrLatest();
    if (only.isPresent()) {
      return ReplicaSets.replicas(only.get()) == bounds.replicas() ? Map.of() : Map.of(only.get(), bounds.replicas());
    }
    if (rollout.newest().filter(this::isSaturated).isPresent()) {
      var none = new LinkedHashMap<ReplicaSet, Integer>();
      ReplicaSets.active(rollout.old()).forEach(set -> none.put(set, 0));
      return none;
    }
    return rollout.recreates() ? Map.of() : proportional();
  }

  /** Returns the only ReplicaSet with pods, or the latest if none has any. Empty if several have pods. */
  private Optional<ReplicaSet> activeOrLatest() {
    var active = ReplicaSets.active(rollout.all());
    return switch (active.size()) {
      case 0 -> rollout.newest().or(() -> rollout.old().stream().max(ReplicaSets.BY_AGE));
      case 1 -> Optional.of(active.getFirst());
      default -> Optional.empty();
    };
  }

  private boolean isSaturated(ReplicaSet set) {
    int wanted = bounds.replicas();
    return ReplicaSets.replicas(set) == wanted && Annotations.desired(set).orElse(-1) == wanted
        && ReplicaSets.available(set) == wanted;
  }

  private Map<ReplicaSet, Integer> proportional() {
    int allowed = bounds.replicas() > 0 ? bounds.maxPods() : 0;
    int toAdd = allowed - ReplicaSets.replicas(rollout.all());
    int added = 0;
    var sizes = new LinkedHashMap<ReplicaSet, Integer>();
    for (var set : sorted(toAdd)) {
      int share = share(set, toAdd, added);
      sizes.put(set, ReplicaSets.replicas(set) + share);
      added += share;
    }
    int leftOver = toAdd - added;
    sizes.entrySet().stream().findFirst()
        .ifPresent(first -> first.setValue(Math.max(0, first.getValue() + leftOver)));
    return sizes;
  }

  /** Sorts by size, largest first. Ties go to the newer when scaling up, and to the older when scaling down. */
  private List<ReplicaSet> sorted(int toAdd) {
    var largest = Comparator.<ReplicaSet>comparingInt(ReplicaSets::replicas).reversed();
    return ReplicaSets.active(rollout.all()).stream()
        .sorted(largest.thenComparing(toAdd > 0 ? ReplicaSets.BY_AGE.reversed() : ReplicaSets.BY_AGE))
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
    int size = ReplicaSets.replicas(set);
    if (bounds.replicas() == 0) {
      return -size;
    }
    int whole = Annotations.maxReplicas(set).orElse(0);
    if (whole == 0) {
      whole = rollout.deployment().status().replicas();
    }
    return whole == 0 ? 0 : (int) Math.round((double) size * bounds.maxPods() / whole) - size;
  }
}
