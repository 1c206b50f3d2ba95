package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Provides other objects that the scheduler needs, besides pods and nodes, in their current state. Not thread-safe. */
public interface ClusterObjects {
  /** A cluster with only pods and nodes. */
  ClusterObjects NOTHING = new PodsOnly();

  /** Selects the pods of the same service or owner; empty if there is none. */
  Optional<LabelSelector> siblings(PodInfo pod);

  Map<String, String> namespaceLabels(String namespace);

  Claim claim(String namespace, String name);

  /** Whether only one pod may use the claim at a time (ReadWriteOncePod). */
  boolean isExclusive(String namespace, String claim);

  /** Whether several nodes may be able to mount a claim's volume, but only one at a time. */
  boolean isReplicated(String namespace, String claim);

  /** Returns what a claim counts as towards a node's attach limit: its CSI volume, or a placeholder while unbound. */
  Optional<VolumeFacts.Attachment> attachment(String namespace, String claim);

  /** Returns a node's attach limit for each driver that has one. */
  Map<String, Integer> attachmentsMax(String node);

  /** The volumes that have a VolumeAttachment for a node, whether or not a pod still uses them. */
  Set<VolumeFacts.Attachment> attachedTo(String node);

  /** Returns the nodes where an unbound claim's driver has capacity; all if the driver does not publish it. */
  VolumeTopology capacityFor(String namespace, String claim);

  /** Returns the node-local bytes that an unbound claim needs; 0 unless it is local and its size is enforced. */
  long localBytesNeeded(String namespace, String claim);

  /** Returns a node's free bytes for such claims. */
  long freeLocalBytes(String node);

  /** Returns the objects of dynamic resource allocation; empty for a cluster without it. */
  Optional<DeviceObjects> devices();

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
     * @param made the nodes where a new volume can be provisioned
     * @param driver the provisioner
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
