package dev.keelson.orchestrator.scheduler.explain;

import dev.keelson.orchestrator.scheduler.explain.Verdict.Objection;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeBinding;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeChoice;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects.Claim;
import dev.keelson.orchestrator.scheduler.snapshot.PodDemand.VolumeClaim;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.status.Remedy;
import dev.keelson.orchestrator.status.Remedy.Target;
import java.util.List;
import java.util.stream.Stream;

/** Describes the claims that keep a pod from all nodes. */
final class ClaimObstacles {
  private static final String PROBLEM = "a volume claim is not ready";

  private ClaimObstacles() {}

  /** Whether the filter rejects the pod before it looks at any node. */
  static boolean rejectsAllNodes(Objection objection, PodInfo pod, Snapshot snapshot) {
    return objection.filter() instanceof VolumeBinding binding
        && binding.prepare(pod, snapshot) instanceof Preparation.Refuse;
  }

  /** Describes the blocking claims. Returns a general remedy if they have been bound since the filter ran. */
  static List<Obstacle> describe(Objection objection, PodInfo pod, ClusterObjects cluster) {
    var obstacles = pod.demand().claims().stream().flatMap(claim -> remedy(claim, pod, cluster).map(remedy ->
        new Obstacle(problem(cluster.claim(pod.id().namespace(), claim.name())), objection.reason(), remedy)))
        .limit(Limits.REASONS_MAX).toList();
    return obstacles.isEmpty()
        ? List.of(new Obstacle(PROBLEM, objection.reason(), Remedy.of("Wait for the scheduler's next attempt.")))
        : obstacles;
  }

  private static String problem(Claim claim) {
    return claim instanceof Claim.Unbound(var missing) && missing.isPresent()
        ? "the StorageClass " + missing.get() + " does not exist" : PROBLEM;
  }

  /** Returns a remedy for each claim that is being provisioned for a selected node. */
  static List<Remedy> provisioning(PodInfo pod, ClusterObjects cluster) {
    return VolumeChoice.waiting(pod, cluster).entrySet().stream()
        .filter(claim -> !claim.getValue().selectedNode().isEmpty()).limit(Limits.REASONS_MAX)
        .map(claim -> Remedy.of("If this lasts, read the events of the claim " + claim.getKey() + ", and check that "
            + claim.getValue().driver() + " is running.",
            new Target("PersistentVolumeClaim", pod.id().namespace(), claim.getKey())))
        .toList();
  }

  private static Stream<Remedy> remedy(VolumeClaim wanted, PodInfo pod, ClusterObjects cluster) {
    var name = wanted.name();
    var target = new Target("PersistentVolumeClaim", pod.id().namespace(), name);
    return switch (cluster.claim(pod.id().namespace(), name)) {
      case Claim.Missing _ when wanted.ephemeral() -> Stream.of(Remedy.of(
          "Wait until the claim " + name + " is created; the pod's events give the cause if that fails."));
      case Claim.Missing _ -> Stream.of(new Remedy(
          "Create the PersistentVolumeClaim " + name + ", or correct the pod's claimName.", Reasons.podTargets(pod)));
      case Claim.Deleting _ -> Stream.of(Remedy.of("Create the claim " + name + " again once it is deleted.", target));
      case Claim.Lost _ -> Stream.of(Remedy.of("Restore the volume of the claim " + name + ", or replace the claim.",
          target));
      case Claim.Held _ -> Stream.of(Remedy.of("Wait until the claim " + name + " is moved or restored; \"keelson"
          + " volumes\" shows the progress.", target));
      case Claim.Unbound(var missing) when missing.isPresent() -> Stream.of(Remedy.of("Create the StorageClass "
          + missing.get() + ", or replace the claim " + name + " with one that names an existing class.", target));
      case Claim.Unbound _ -> Stream.of(Remedy.of("Create a PersistentVolume that fits the claim " + name
          + ", or use a StorageClass that can provision one. The claim's events give the cause.", target));
      case Claim.Waiting _, Claim.Bound _ -> Stream.empty();
    };
  }
}
