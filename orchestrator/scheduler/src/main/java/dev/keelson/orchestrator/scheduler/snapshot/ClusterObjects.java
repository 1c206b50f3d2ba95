package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Provides other objects that the scheduler needs, besides pods and nodes, in their current state. */
public interface ClusterObjects {
  /** Nothing else is there. */
  ClusterObjects NOTHING = new PodsOnly();

  /** Selects the pods of the same service or owner; empty if there is none. */
  Optional<LabelSelector> siblings(PodInfo pod);

  Map<String, String> namespaceLabels(String namespace);

  Claim claim(String namespace, String name);

  /** Whether only one pod may use the claim at a time (ReadWriteOncePod). */
  boolean isExclusive(String namespace, String claim);

  /** What a claim takes of a node's limit, in any phase: its CSI volume, or a stand-in for the one that it will get. */
  Optional<VolumeFacts.Attachment> attachment(String namespace, String claim);

  /** How many volumes a node takes, by driver; a driver that is missing has no limit. */
  Map<String, Integer> attachmentsMax(String node);

  /** The volumes that have a VolumeAttachment for a node, whether or not a pod still uses them. */
  Set<VolumeFacts.Attachment> attachedTo(String node);

  /** Where the driver of an unbound claim has room for its volume; everywhere if it does not publish its capacity. */
  VolumeTopology capacityFor(String namespace, String claim);

  /** The bytes that a node must have for an unbound claim: none unless it is local and its size is enforced. */
  long roomNeeded(String namespace, String claim);

  /** The bytes that a node has for all such claims together. */
  long room(String node);

  /** Empty for a cluster without dynamic resource allocation. */
  Optional<DeviceObjects> devices();

  /** How a persistent volume claim stands. */
  sealed interface Claim {
    record Missing() implements Claim {}

    record Deleting() implements Claim {}

    /** The volume it was bound to is gone. */
    record Lost(String volume) implements Claim {}

    /** Its volume is being moved or restored, and must not be used meanwhile. */
    record Held() implements Claim {}

    /**
     * Not bound, and binding does not wait for the pod.
     *
     * @param missingClass the StorageClass that would have to provision its volume, if that does not exist
     */
    record Unbound(Optional<String> missingClass) implements Claim {}

    /**
     * Not bound: binding waits until its pod has a node.
     *
     * @param free existing volumes that fit, the smallest first
     * @param made where a new one can be provisioned
     * @param driver that would provision it
     * @param bytes the requested size
     * @param selectedNode the node that was already chosen; empty for none
     */
    record Waiting(List<VolumeFacts> free, VolumeTopology made, String driver, long bytes, String selectedNode)
        implements Claim {
      public Waiting {
        free = List.copyOf(free);
      }
    }

    record Bound(VolumeFacts volume) implements Claim {}
  }
}
