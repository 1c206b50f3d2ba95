package dev.keelson.agent.volume.replica;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What replicated volumes need from the rest of the agent. All methods are thread-safe, and may block. */
public interface ReplicaHost {
  String nodeName();

  Instant now();

  /** Reads a volume from the store. */
  Optional<PersistentVolume> volume(String name);

  /** Replaces a volume with the node's own permissions, unless it has changed. */
  PersistentVolume update(PersistentVolume volume);

  /** Returns a node from the cache. */
  Optional<Node> node(String name);

  /** Returns the address at which the other nodes connect to this one. */
  Optional<String> replicationAddress();

  List<Pod> activePods();

  /** Returns the node's pods that use a claim or wait for it, unless they are being deleted. */
  default List<Pod> podsUsing(ObjectKey claim) {
    return activePods().stream().filter(pod -> !pod.isDeleting() && VolumeClaims.usedBy(pod).contains(claim)).toList();
  }

  /** Kills a pod's processes at once, and fails the pod. */
  void killPod(String uid, String message) throws IOException;

  /** Returns the bytes per second of a resynchronisation; 0 for no limit. */
  long bandwidth();
}
