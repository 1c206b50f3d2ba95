package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.scheduler.snapshot.node.Resources;
import java.util.List;

/**
 * The resources that a pod needs on its node.
 *
 * @param requests what it is promised
 * @param reckoned the same for weighing nodes: containers that ask for no cpu or memory count with a little of it
 * @param images of its containers, with their tags
 * @param claims persistent volume claims that it mounts, by name
 * @param disks that it mounts without a claim
 * @param attachments its volumes without a claim that are translated to a CSI driver
 * @param features of the node's agent that it depends on
 * @param devices its ResourceClaims, each once
 */
public record PodDemand(
    Resources requests, Resources reckoned, List<HostPort> ports, List<String> images, List<VolumeClaim> claims,
    List<Disk> disks, List<VolumeFacts.Attachment> attachments, List<String> features, List<DeviceClaim> devices,
    ExtendedRequests extended) {
  /**
   * A ResourceClaim of the pod's namespace.
   *
   * @param name empty until it has been generated
   * @param generated from a template, for this pod
   */
  public record DeviceClaim(String name, boolean generated) {}

  /**
   * A claim of the pod's namespace.
   *
   * @param ephemeral made for this pod by its own volume
   */
  public record VolumeClaim(String name, boolean ephemeral) {}

  /**
   * A disk of a kind that nodes cannot share.
   *
   * @param identity kind and name
   * @param readOnly two who only read do not disturb each other
   */
  public record Disk(String identity, boolean readOnly) {
    boolean conflictsWith(Disk other) {
      return identity.equals(other.identity) && !(readOnly && other.readOnly);
    }
  }

  /** Whether both cannot be on one node for the sake of their disks. */
  public boolean disturbs(PodDemand other) {
    return disks.stream().anyMatch(disk -> other.disks.stream().anyMatch(disk::conflictsWith));
  }
}
