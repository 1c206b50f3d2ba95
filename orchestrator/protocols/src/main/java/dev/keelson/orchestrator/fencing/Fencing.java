package dev.keelson.orchestrator.fencing;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.FencingRequest;
import dev.keelson.orchestrator.pod.Placement;
import dev.keelson.orchestrator.selector.NodeSelector;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The constants and pod rules of fencing. Nodes and servers must agree, so new times need new Lease annotations. */
public final class Fencing {
  /** The condition by which a node claims a pod before it starts it. */
  public static final String CLAIMED = "keelson.dev/FencingEnforced";

  /** The NoSchedule taint of a node whose lease is revoked. */
  public static final String TAINT = "keelson.dev/fenced";

  /** How long pods may run after their node has sent a renewal that succeeded. */
  public static final Duration LEASE = Duration.ofSeconds(28);

  /** How much longer the servers wait: for clocks that differ in rate, and for the pods to be killed. */
  public static final Duration MARGIN = Duration.ofSeconds(5);

  /** The time between the renewals of a node that has fenced pods. */
  public static final Duration RENEWAL_PERIOD = Duration.ofSeconds(3);

  /** The owners that would recreate the pod on the same node. A Node owns its mirror pods. */
  private static final Set<String> NODE_BOUND_OWNERS = Set.of("DaemonSet", "Node");

  private Fencing() {}

  public static boolean isRequested(Pod pod) {
    return "true".equals(pod.metadata().annotations().get(FencingRequest.ANNOTATION));
  }

  /** Whether the pod's owner can replace it on another node. */
  public static boolean isReplaceable(Pod pod) {
    return pod.controller().filter(owner -> !NODE_BOUND_OWNERS.contains(owner.kind())).isPresent();
  }

  /**
   * Whether the pod is fenced, and its owner could replace it on another of these nodes, with its volumes.
   *
   * @param volumeOfClaim finds a claim's volume; an unknown volume counts as available on every node
   */
  public static boolean isMovable(Pod pod, Collection<Node> nodes,
      Function<ObjectKey, Optional<PersistentVolume>> volumeOfClaim) {
    if (!isRequested(pod) || !isReplaceable(pod)) {
      return false;
    }
    var volumes = VolumeClaims.usedBy(pod).stream().flatMap(claim -> volumeOfClaim.apply(claim).stream()).toList();
    return nodes.stream().anyMatch(other -> !other.name().equals(pod.spec().nodeName())
        && !other.spec().unschedulable() && Placement.accepts(other, pod.spec())
        && volumes.stream().allMatch(volume -> NodeSelector.matches(volume.spec().nodeAffinity().required(), other)));
  }

  /** Whether the pod's node has confirmed that it enforces fencing for it. */
  public static boolean isClaimed(Pod pod) {
    return pod.status().isTrue(CLAIMED);
  }
}
