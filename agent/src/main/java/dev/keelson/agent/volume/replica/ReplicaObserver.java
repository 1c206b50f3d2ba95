package dev.keelson.agent.volume.replica;

import dev.keelson.orchestrator.fencing.FencedNodes;
import dev.keelson.orchestrator.object.NodeConditions;
import dev.keelson.orchestrator.replication.Circumstance;
import dev.keelson.orchestrator.replication.DrbdState;
import dev.keelson.orchestrator.replication.LocalCopy;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Collects the inputs of a {@link ReplicaPlan}. Stateless; reads only caches, the disk and {@code /proc}. */
record ReplicaObserver(ReplicaHost host, ReplicaHome home, DrbdDevice device, ReplicaPorts ports) {
  /** @param behindBytes what a resynchronisation has left to copy to this node */
  record Observation(LocalCopy copy, long behindBytes) {}

  Observation observe(Replicas replicas) throws IOException {
    var listed = replicas.copyOn(host.nodeName()).map(Replica::endpoint).orElse(Replica.Endpoint.NONE);
    var address = host.replicationAddress().orElse(listed.address());
    if (address.isEmpty()) {
      throw new IOException("the node has no address for replication yet");
    }
    int port = listed.port() > 0 ? listed.port() : ports.reserve(home.volume());
    var stored = home.read(key -> new Replica.Endpoint(key, address, port));
    var config = device.config().orElse(null);
    if (config == null) {
      return new Observation(new LocalCopy(stored, Optional.empty()), 0);
    }
    var status = DrbdDevice.status(config);
    var state = status.state();
    boolean isSyncing = state.disk() == DrbdState.Disk.INCONSISTENT && state.peerDisk() == DrbdState.Disk.UP_TO_DATE;
    var running = new LocalCopy.Device(config.own(), config.peer(), state, DrbdDevice.isMounted(config));
    return new Observation(new LocalCopy(stored, Optional.of(running)), isSyncing ? status.behindBytes() : 0);
  }

  /** Returns the circumstances that do not depend on the worker's own state. */
  Set<Circumstance> circumstances(PersistentVolume volume, Replicas replicas, boolean isShuttingDown)
      throws IOException {
    var found = EnumSet.noneOf(Circumstance.class);
    var claim = PersistentVolumes.claim(volume);
    if (isShuttingDown) {
      found.add(Circumstance.SHUTTING_DOWN);
    } else {
      if (volume.status().phase() == PersistentVolumePhase.BOUND && !host.podsUsing(claim).isEmpty()) {
        found.add(Circumstance.WANTED);
      }
      if (!home.homes().gate().linkedPodUids(home.directory()).isEmpty()) {
        found.add(Circumstance.USED);
      }
    }
    if (replicas.peerOf(host.nodeName()).filter(peer -> isLost(peer.node(), isShuttingDown)).isPresent()) {
      found.add(Circumstance.PEER_LOST);
    }
    if (PersistentVolumes.isDueForDeletion(volume) && Transfer.running(volume).isEmpty()) {
      found.add(Circumstance.RELEASED);
    }
    if (Transfer.blocksPods(volume)
        || Transfer.of(volume).filter(transfer -> transfer.phase() == Transfer.Phase.ABORTING).isPresent()) {
      found.add(Circumstance.HELD);
    }
    return found;
  }

  /**
   * A node that reports itself as not Ready can still hand the volume over, with the data in its page cache. But two
   * machines that shut down must not hand it back and forth.
   */
  private boolean isLost(String node, boolean isShuttingDown) {
    return host.node(node).filter(found -> NodeConditions.isReporting(found) && !FencedNodes.isFenced(found)
        && (!isShuttingDown || found.status().isTrue("Ready"))).isEmpty();
  }
}
