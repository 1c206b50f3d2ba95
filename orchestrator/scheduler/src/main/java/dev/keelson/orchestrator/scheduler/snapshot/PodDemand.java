package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.scheduler.snapshot.node.Resources;
import java.util.List;

/**
 * The resources that a pod needs on its node.
 *
 * @param requests the pod's effective requests
 * @param scoring the requests for scoring, with small defaults for containers that request no CPU or memory
 * @param images the containers' images, with tags
 * @param claims the PersistentVolumeClaims that the pod mounts
 * @param disks the disks that it mounts without a claim
 * @param attachments its inline volumes that are translated to a CSI driver
 * @param features the features that the node's agent must have
 * @param devices its distinct ResourceClaims
 */
public record PodDemand(
    Resources requests, Resources scoring, List<HostPort> ports, List<String> images, List<VolumeClaim> claims,
    List<Disk> disks, List<VolumeFacts.Attachment> attachments, List<String> features, List<DeviceClaim> devices,
    ExtendedRequests extended) {
  /**
   * A ResourceClaim of the pod's namespace.
   *
   * @param name empty until it has been generated
   * @param generated whether the claim is generated from a template for this pod
   */
  public record DeviceClaim(String name, boolean generated) {}

  /** A PersistentVolumeClaim of the pod, and whether it belongs to one of the pod's ephemeral volumes. */
  public record VolumeClaim(String name, boolean ephemeral) {}

  /**
   * A disk of a kind that nodes cannot share.
   *
   * @param identity kind and name
   * @param readOnly whether the mount is read-only; two such mounts do not conflict
   */
  public record Disk(String identity, boolean readOnly) {
    boolean conflictsWith(Disk other) {
      return identity.equals(other.identity) && !(readOnly && other.readOnly);
    }
  }

  public boolean hasDiskConflict(PodDemand other) {
    return disks.stream().anyMatch(disk -> other.disks.stream().anyMatch(disk::conflictsWith));
  }
}
