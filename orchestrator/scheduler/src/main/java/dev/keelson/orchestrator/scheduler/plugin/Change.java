package dev.keelson.orchestrator.scheduler.plugin;

import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import java.util.Optional;
import java.util.function.Predicate;

/** A change in the cluster that may make a pod schedulable. */
public sealed interface Change {
  record NodeAdded(NodeFacts node) implements Change {}

  record NodeChanged(NodeFacts before, NodeFacts after) implements Change {}

  record NodeRemoved(String name) implements Change {}

  record PodPlaced(PodInfo pod) implements Change {}

  /** The labels or resource needs of a pod on a node have changed. */
  record PodChanged(PodInfo before, PodInfo after) implements Change {}

  /** A pod was deleted or has terminated, or its binding or nomination was cancelled. */
  record PodGone(PodInfo pod) implements Change {}

  /** A claim, volume, class, driver or capacity has changed, or a volume was detached. */
  record VolumesChanged() implements Change {}

  /**
   * A ResourceClaim, ResourceSlice or DeviceClass was created, changed or deleted.
   *
   * @param onlyClaim namespace/name of the claim, if the change matters only to the pods that use it
   */
  record DevicesChanged(Optional<String> onlyClaim) implements Change {}

  record PodItselfChanged() implements Change {}

  /** Whether this change may help a pod that a filter has rejected, if the filter looks only at the node itself. */
  default boolean mayHelpNodeFilter(Predicate<NodeFacts> admits) {
    return switch (this) {
      case NodeAdded(var node) -> admits.test(node);
      case NodeChanged(var before, var after) -> !admits.test(before) && admits.test(after);
      case PodItselfChanged _ -> true;
      case NodeRemoved _, PodPlaced _, PodChanged _, PodGone _, VolumesChanged _, DevicesChanged _ -> false;
    };
  }
}
