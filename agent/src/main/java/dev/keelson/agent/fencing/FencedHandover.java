package dev.keelson.agent.fencing;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.Placement;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the fenced pods that a shutdown has stopped, so that their owners replace them before the lease expires. The
 * deletion is graceful: the node unmounts the volumes before it removes the pod, and fencing completes the deletion if
 * the machine goes off first. Thread-safe.
 */
public final class FencedHandover {
  private static final Logger LOG = LoggerFactory.getLogger(FencedHandover.class);

  private final ApiClient client;
  private final EventRecorder events;
  private final Supplier<Collection<Node>> nodes;
  /** The volumes by claim. Only {@link #release} reads them from the API, so that {@link #shouldMove} never blocks. */
  private final Map<ObjectKey, Optional<PersistentVolume>> volumes = new ConcurrentHashMap<>();

  /** @param nodes all nodes of the cluster */
  public FencedHandover(ApiClient client, EventRecorder events, Supplier<Collection<Node>> nodes) {
    this.client = client;
    this.events = events;
    this.nodes = nodes;
  }

  /** Whether the pod is to move, as far as its volumes are known. Otherwise it starts here again after the boot. */
  public boolean shouldMove(Pod pod) {
    return !PodPhases.isForceDeleted(pod) && Placement.leavesNotReadyNodes(pod)
        && Fencing.isMovable(pod, nodes.get(), claim -> volumes.getOrDefault(claim, Optional.empty()));
  }

  /**
   * Deletes the pod if it is to move, and its replacement would avoid this node. Blocks; the caller retries.
   *
   * @param stopped a pod that has no process, and that this agent will not start again
   */
  public void release(Pod stopped) {
    if (stopped.isDeleting() || !shouldMove(stopped)) {
      return;
    }
    try {
      VolumeClaims.usedBy(stopped).forEach(this::readVolume);
      if (shouldMove(stopped) && nodes.get().stream()
          .anyMatch(node -> node.name().equals(stopped.spec().nodeName()) && Machines.isTaintedNotReady(node))) {
        delete(stopped);
      }
    } catch (Refusal | Unreachable failed) {
      LOG.debug("Failed to delete fenced pod {}; will retry: {}", ObjectKey.of(stopped), failed.getMessage());
    }
  }

  private void readVolume(ObjectKey claim) {
    if (!volumes.containsKey(claim)) {
      volumes.put(claim, client.find(PersistentVolumeClaim.TYPE, claim).map(found -> found.spec().volumeName())
          .filter(name -> !name.isEmpty()).flatMap(name -> client.find(PersistentVolume.TYPE, ObjectKey.of(name))));
    }
  }

  private void delete(Pod stopped) {
    // The next agent changes the version before it starts the pod, so a request that outlasts the reboot fails.
    var deletion = Deletion.defaults().ifUid(stopped.uid()).ifVersion(stopped.metadata().resourceVersion());
    client.delete(Pod.TYPE, ObjectKey.of(stopped), deletion);
    events.record(stopped, EventType.NORMAL, "FencedPodReleased",
        "Node " + stopped.spec().nodeName() + " is shutting down and has stopped the pod; deleted it");
  }
}
