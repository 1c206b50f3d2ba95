package dev.keelson.orchestrator.scheduler.plugin.resource;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.plugin.Score;
import dev.keelson.orchestrator.scheduler.plugin.Scores;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.device.ClassResources;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.node.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Rejects nodes without enough free resources for the pod. */
public final class NodeResourcesFit implements Filter, Score {
  private static final String TOO_MANY = "Too many pods";

  private final Set<String> ignored;
  private final FitScore score;

  /** {@code ignored} are names of extended resources, or their prefixes before the slash. */
  public NodeResourcesFit(Set<String> ignored, FitScore score) {
    this.ignored = Set.copyOf(ignored);
    this.score = score;
  }

  @Override
  public String name() {
    return "NodeResourcesFit";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    var requests = pod.demand().requests();
    var viaClaims = requests.extended().isEmpty() ? Set.<String>of() : snapshot.cluster().devices()
        .map(objects -> ClassResources.among(requests.extended().keySet(), objects).keySet()).orElse(Set.of());
    return new Preparation.PerNode(node -> objection(requests, node, viaClaims));
  }

  /** @param viaClaims the resources that a ResourceClaim provides on a node that has none of them */
  private Optional<FilterFailure> objection(Resources wanted, NodeInfo node, Set<String> viaClaims) {
    var capacity = node.facts().allocatable();
    var taken = node.requested();
    // The fast path, which allocates nothing.
    if (node.pods().size() < node.facts().podsMax() && wanted.extended().isEmpty()
        && fits(wanted.milliCpu(), taken.milliCpu(), capacity.milliCpu())
        && fits(wanted.memoryBytes(), taken.memoryBytes(), capacity.memoryBytes())
        && fits(wanted.ephemeralBytes(), taken.ephemeralBytes(), capacity.ephemeralBytes())) {
      return Optional.empty();
    }
    var reasons = new ArrayList<String>();
    if (node.pods().size() >= node.facts().podsMax()) {
      reasons.add(TOO_MANY);
    }
    for (var name : List.of("cpu", "memory", "ephemeral-storage")) {
      compare(name, wanted, taken, capacity, reasons);
    }
    wanted.extended().keySet().stream().filter(name -> !isIgnored(name))
        .filter(name -> capacity.amount(name) > 0 || !viaClaims.contains(name))
        .forEach(name -> compare(name, wanted, taken, capacity, reasons));
    return reasons.isEmpty() ? Optional.empty() : Optional.of(new FilterFailure(reasons, false));
  }

  private static void compare(String name, Resources wanted, Resources taken, Resources capacity,
      List<String> reasons) {
    if (!fits(wanted.amount(name), taken.amount(name), capacity.amount(name))) {
      reasons.add("Insufficient " + name);
    }
  }

  /** A pod without requests fits anywhere, even on an overcommitted node. */
  private static boolean fits(long wanted, long taken, long capacity) {
    return wanted == 0 || wanted <= capacity - taken;
  }

  private boolean isIgnored(String name) {
    var slash = name.indexOf('/');
    return ignored.contains(name) || (slash >= 0 && ignored.contains(name.substring(0, slash)));
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    var wanted = pod.demand().requests();
    return switch (change) {
      case Change.NodeAdded(var node) -> couldHold(node, wanted);
      case Change.NodeChanged(var before, var after) ->
          couldHold(after, wanted) && (before.podsMax() < after.podsMax()
              || !before.allocatable().equals(after.allocatable()));
      case Change.PodGone _ -> true;
      case Change.PodChanged(var before, var after) ->
          !before.demand().requests().equals(after.demand().requests());
      case Change.PodItselfChanged _ -> true;
      case Change.DevicesChanged(var onlyClaim) -> onlyClaim.isEmpty() && !pod.demand().extended().items().isEmpty();
      case Change.NodeRemoved _, Change.PodPlaced _, Change.VolumesChanged _ -> false;
    };
  }

  /** Whether the pod fits the empty node. Assumes that a DeviceClass provides any missing extended resource. */
  private boolean couldHold(NodeFacts node, Resources wanted) {
    return objection(wanted, NodeInfo.empty(node), wanted.extended().keySet()).isEmpty();
  }

  @Override
  public long[] of(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
    return Scores.each(feasible, node -> score.of(pod.demand(), node));
  }
}
