package dev.keelson.orchestrator.scheduler.plugin.volume;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Check;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodDemand.VolumeClaim;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Rejects nodes with a conflicting use of the same disk, and pods whose claim only one pod in the cluster may use.
 * Keeps the pods of a replicated claim on one node.
 */
public final class VolumeRestrictions implements Filter {
  private static final Optional<FilterFailure> DISK =
      Optional.of(FilterFailure.resolvable("node(s) had no available disk"));
  private static final Optional<FilterFailure> IN_USE = Optional.of(FilterFailure.resolvable(
      "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by"
          + " another pod"));
  private static final Optional<FilterFailure> ELSEWHERE = Optional.of(FilterFailure.unresolvable(
      "node(s) cannot mount a replicated volume that a pod on another node uses"));

  @Override
  public String name() {
    return "VolumeRestrictions";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    var exclusive = pod.demand().claims().stream().map(VolumeClaim::name)
        .filter(claim -> snapshot.cluster().isExclusive(pod.id().namespace(), claim))
        .collect(Collectors.toUnmodifiableSet());
    var replicated = pod.demand().claims().stream().map(VolumeClaim::name)
        .filter(claim -> snapshot.cluster().isReplicated(pod.id().namespace(), claim))
        .collect(Collectors.toUnmodifiableSet());
    if (exclusive.isEmpty() && replicated.isEmpty() && pod.demand().disks().isEmpty()) {
      return new Preparation.Skip();
    }
    long users = exclusive.isEmpty()
        ? 0 : snapshot.nodes().stream().mapToLong(node -> users(node, pod, exclusive)).sum();
    var holders = replicated.isEmpty() ? List.<String>of() : snapshot.nodes().stream()
        .filter(node -> users(node, pod, replicated) > 0).map(node -> node.facts().name()).toList();
    return new Preparation.PerNode(new ConflictCheck(pod, exclusive, users, holders));
  }

  private static long users(NodeInfo node, PodInfo pod, Set<String> claims) {
    return node.pods().stream().filter(other -> uses(other, pod, claims)).count();
  }

  private static boolean uses(PodInfo other, PodInfo pod, Set<String> claims) {
    return other.id().namespace().equals(pod.id().namespace())
        && other.demand().claims().stream().anyMatch(claim -> claims.contains(claim.name()));
  }

  /**
   * @param users how many pods of the cluster use one of the exclusive claims
   * @param holders the nodes whose pods use one of the replicated claims
   */
  private record ConflictCheck(PodInfo pod, Set<String> exclusive, long users, List<String> holders) implements Check {
    @Override
    public Optional<FilterFailure> findFailure(NodeInfo node) {
      if (users > 0) {
        return IN_USE;
      }
      if (!holders.stream().allMatch(node.facts().name()::equals)) {
        return ELSEWHERE;
      }
      return node.pods().stream().anyMatch(other -> pod.demand().hasDiskConflict(other.demand()))
          ? DISK : Optional.empty();
    }

    @Override
    public Check afterPodChange(NodeInfo before, NodeInfo after) {
      return exclusive.isEmpty() ? this : new ConflictCheck(pod, exclusive,
          users - VolumeRestrictions.users(before, pod, exclusive) + VolumeRestrictions.users(after, pod, exclusive),
          holders);
    }
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return switch (change) {
      case Change.NodeAdded _, Change.PodItselfChanged _, Change.VolumesChanged _ -> true;
      case Change.PodGone(var gone) -> pod.demand().hasDiskConflict(gone.demand())
          || uses(gone, pod, pod.demand().claims().stream().map(VolumeClaim::name).collect(Collectors.toSet()));
      case Change.NodeChanged _, Change.NodeRemoved _, Change.PodPlaced _, Change.PodChanged _,
          Change.DevicesChanged _ -> false;
    };
  }
}
