package dev.keelson.orchestrator.scheduler.plugin.device;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.plugin.Score;
import dev.keelson.orchestrator.scheduler.plugin.Scores;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodDemand.DeviceClaim;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Accepts only nodes where the pod's allocated claims are available and the others can be allocated. Prefers those that
 * satisfy earlier alternatives of {@code firstAvailable}.
 *
 * @param filterTimeout the timeout of the search for devices on one node; zero for none
 * @param bindingTimeout how long a pod waits for the binding conditions of its devices
 */
public record DynamicResources(Duration filterTimeout, Duration bindingTimeout) implements Filter, Score {
  @Override
  public String name() {
    return "DynamicResources";
  }

  /** Whether the plugin reads claims, slices or classes for this pod. */
  public static boolean appliesTo(PodInfo pod) {
    return !pod.demand().devices().isEmpty() || !pod.demand().requests().extended().isEmpty();
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    var objects = appliesTo(pod) ? snapshot.cluster().devices().orElse(null) : null;
    if (objects == null || (pod.demand().devices().isEmpty() && ExtendedClaim.classes(pod, objects).isEmpty())) {
      return new Preparation.Skip();
    }
    try {
      var claims = PodClaims.byNode(pod, objects, filterTimeout);
      return new Preparation.PerNode(node -> objection(claims, node.facts()).map(FilterFailure::unresolvable));
    } catch (Unallocatable unallocatable) {
      return new Preparation.Refuse(unallocatable.reason());
    }
  }

  private static Optional<String> objection(Function<NodeFacts, PodClaims> claims, NodeFacts node) {
    try {
      return claims.apply(node).objection(node);
    } catch (Unallocatable unallocatable) {
      return Optional.of(unallocatable.reason());
    }
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return switch (change) {
      case Change.DevicesChanged(var onlyClaim) -> onlyClaim.isEmpty() || Stream.concat(
              pod.demand().devices().stream().map(DeviceClaim::name), Stream.of(pod.demand().extended().claim()))
          .anyMatch(name -> onlyClaim.get().equals(pod.id().namespace() + "/" + name));
      case Change.NodeAdded _, Change.PodItselfChanged _ -> true;
      case Change.NodeChanged(var before, var after) ->
          !before.labels().equals(after.labels()) || !before.allocatable().equals(after.allocatable());
      case Change.NodeRemoved _, Change.PodPlaced _, Change.PodChanged _, Change.PodGone _,
          Change.VolumesChanged _ -> false;
    };
  }

  @Override
  public long[] of(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
    var objects = pod.demand().devices().isEmpty() ? null : snapshot.cluster().devices().orElse(null);
    try {
      var claims = objects == null ? null : new PodClaims(pod, objects, filterTimeout);
      if (claims == null || !claims.hasAlternatives()) {
        return Scores.skip();
      }
      return Scores.normalizeReversed(
          Scores.each(feasible, node -> claims.ranks(node.facts()).orElse(Allocator.RESULTS_MAX)));
    } catch (Unallocatable _) {
      return Scores.skip();
    }
  }
}
