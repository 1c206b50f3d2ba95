package dev.keelson.orchestrator.scheduler.plugin.volume;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects.Claim;
import dev.keelson.orchestrator.scheduler.snapshot.PodDemand.VolumeClaim;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeTopology;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Accepts only nodes where the pod's bound volumes are accessible, and where volumes for its unbound claims exist or
 * can be provisioned.
 *
 * @param bindTimeout how long a pod keeps its node while its claims are being bound
 */
public record VolumeBinding(Duration bindTimeout) implements Filter {
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);
  public static final String NO_CAPACITY = "node(s) did not have enough free storage";

  private static final Optional<FilterFailure> FULL = Optional.of(FilterFailure.unresolvable(NO_CAPACITY));
  private static final Optional<FilterFailure> AFFINITY_CONFLICT =
      Optional.of(FilterFailure.unresolvable("node(s) didn't match PersistentVolume's node affinity"));
  private static final Optional<FilterFailure> NO_VOLUME =
      Optional.of(FilterFailure.unresolvable("node(s) didn't find available persistent volumes to bind"));

  @Override
  public String name() {
    return "VolumeBinding";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    var topologies = new ArrayList<VolumeTopology>();
    for (var wanted : pod.demand().claims()) {
      var claim = snapshot.cluster().claim(pod.id().namespace(), wanted.name());
      var refusal = refusal(wanted, claim);
      if (refusal.isPresent()) {
        return new Preparation.Refuse(refusal.get());
      }
      if (claim instanceof Claim.Bound(var volume) && !volume.reach().equals(VolumeTopology.EVERYWHERE)) {
        topologies.add(volume.reach());
      }
    }
    var waiting = VolumeChoice.waiting(pod, snapshot.cluster());
    if (topologies.isEmpty() && waiting.isEmpty()) {
      return new Preparation.Skip();
    }
    var cluster = snapshot.cluster();
    var namespace = pod.id().namespace();
    var needs = new HashMap<String, Need>();
    waiting.keySet().forEach(name ->
        needs.put(name, new Need(cluster.capacityFor(namespace, name), cluster.localBytesNeeded(namespace, name))));
    return new Preparation.PerNode(node -> objection(node.facts(), topologies, waiting, needs, cluster));
  }

  /** The needs of a new volume: the nodes where its driver has capacity, and its bytes of node-local storage. */
  private record Need(VolumeTopology capacity, long bytes) {}

  private static Optional<FilterFailure> objection(NodeFacts node, List<VolumeTopology> topologies,
      Map<String, Claim.Waiting> waiting, Map<String, Need> needs, ClusterObjects cluster) {
    if (!topologies.stream().allMatch(reach -> reach.includes(node))) {
      return AFFINITY_CONFLICT;
    }
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    var choice = VolumeChoice.on(node, waiting);
    if (choice.isEmpty()) {
      return NO_VOLUME;
    }
    var provisioned = choice.get().made().stream().map(needs::get).toList();
    long bytes = provisioned.stream().mapToLong(Need::bytes).sum();
    return provisioned.stream().allMatch(need -> need.capacity().includes(node))
        && (bytes == 0 || bytes <= cluster.freeLocalBytes(node.name())) ? Optional.empty() : FULL;
  }

  private static Optional<String> refusal(VolumeClaim wanted, Claim claim) {
    var name = "persistentvolumeclaim \"" + wanted.name() + "\"";
    return switch (claim) {
      case Claim.Missing _ -> Optional.of(wanted.ephemeral()
          ? "waiting for ephemeral volume controller to create the " + name : name + " not found");
      case Claim.Deleting _ -> Optional.of(name + " is being deleted");
      case Claim.Lost(var volume) ->
          Optional.of(name + " bound to non-existent persistentvolume \"" + volume + "\"");
      case Claim.Held _ -> Optional.of(name + " is being moved or restored");
      case Claim.Unbound _ -> Optional.of("pod has unbound immediate PersistentVolumeClaims");
      case Claim.Waiting _, Claim.Bound _ -> Optional.empty();
    };
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return switch (change) {
      case Change.VolumesChanged _, Change.NodeAdded _, Change.PodItselfChanged _ -> true;
      case Change.NodeChanged(var before, var after) -> !before.labels().equals(after.labels());
      case Change.NodeRemoved _, Change.PodPlaced _, Change.PodChanged _, Change.PodGone _,
          Change.DevicesChanged _ -> false;
    };
  }
}
