package dev.keelson.orchestrator.scheduler.plugin.device;

import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.plugin.Score;
import dev.keelson.orchestrator.scheduler.plugin.Scores;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import java.time.Duration;
import java.util.List;

/**
 * Accepts only nodes where the pod's allocated claims are available and the others can be allocated. Prefers those
 * that satisfy earlier alternatives of {@code firstAvailable}.
 *
 * @param filterTimeout of the search for devices on one node; zero for none
 * @param bindingTimeout how long a pod waits for the binding conditions of its devices
 */
public record DynamicResources(Duration filterTimeout, Duration bindingTimeout) implements Filter, Score {
  private static final String CLASS_PREFIX = "deviceclass.resource.kubernetes.io/";

  @Override
  public String name() {
    return "DynamicResources";
  }

  /** Whether the plugin reads claims, slices or classes for this pod. */
  public static boolean concerns(PodInfo pod) {
    return !pod.demand().devices().isEmpty() || !pod.demand().requests().extended().isEmpty();
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    var objects = concerns(pod) ? snapshot.cluster().devices().orElse(null) : null;
    if (objects == null) {
      return new Preparation.Content();
    }
    try {
      checkExtendedResources(pod, snapshot, objects);
      if (pod.demand().devices().isEmpty()) {
        return new Preparation.Content();
      }
      var claims = new PodClaims(pod, objects, filterTimeout);
      return new Preparation.Ask(node -> claims.objection(node.facts()).map(FilterFailure::unresolvable));
    } catch (Unallocatable waits) {
      return new Preparation.Refuse(waits.reason());
    }
  }

  /** Such a pod would wait for an insufficient resource, although a driver has free devices. */
  private static void checkExtendedResources(PodInfo pod, Snapshot snapshot, DeviceObjects objects) {
    for (var deviceClass : objects.classes()) {
      var name = Metadata.name(deviceClass);
      var explicit = deviceClass.path("spec").path("extendedResourceName").asText();
      for (var resource : List.of(CLASS_PREFIX + name, explicit)) {
        if (pod.demand().requests().amount(resource) > 0
            && snapshot.nodes().stream().allMatch(node -> node.facts().allocatable().amount(resource) == 0)) {
          throw new Unallocatable("allocating devices for the extended resource " + resource
              + " is not supported: request the device class " + name + " in a ResourceClaim");
        }
      }
    }
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return switch (change) {
      case Change.DevicesChanged(var onlyClaim) -> onlyClaim.isEmpty() || pod.demand().devices().stream()
          .anyMatch(claim -> onlyClaim.get().equals(pod.id().namespace() + "/" + claim.name()));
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
        return Scores.noOpinion();
      }
      return Scores.stretchReversed(
          Scores.each(feasible, node -> claims.ranks(node.facts()).orElse(Allocator.RESULTS_MAX)));
    } catch (Unallocatable _) {
      return Scores.noOpinion();
    }
  }
}
