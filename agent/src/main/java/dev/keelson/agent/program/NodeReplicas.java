package dev.keelson.agent.program;

import dev.keelson.agent.network.podnetwork.PodNetwork;
import dev.keelson.agent.volume.replica.ReplicaHost;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Connects replicated volumes to the rest of the agent. */
record NodeReplicas(NodeVolumes volumes, ApiClient client, Lister<Node> nodes) implements ReplicaHost {
  @Override
  public String nodeName() {
    return volumes.nodeName();
  }

  @Override
  public Instant now() {
    return ForwardClock.SYSTEM.instant();
  }

  @Override
  public Optional<PersistentVolume> volume(String name) {
    return volumes.volume(name);
  }

  @Override
  public PersistentVolume update(PersistentVolume volume) {
    return client.update(PersistentVolume.TYPE, volume);
  }

  @Override
  public Optional<Node> node(String name) {
    return nodes.get(ObjectKey.of(name));
  }

  @Override
  public Optional<String> replicationAddress() {
    return node(nodeName()).flatMap(own -> ClusterNetwork.of(own).mode() == ClusterNetwork.Mode.WIREGUARD
        ? PodNetwork.tunnelAddress(own) : Optional.of(volumes.settings().address()));
  }

  @Override
  public List<Pod> activePods() {
    return volumes.activePods();
  }

  @Override
  public void killPod(String uid, String message) throws IOException {
    volumes.pods().node().evict(uid, "VolumeOutdated", message, Duration.ZERO);
    volumes.pods().equipment().cgroups().kill(uid);
  }

  @Override
  public long bandwidth() {
    return volumes.settings().volumes().bandwidth();
  }
}
