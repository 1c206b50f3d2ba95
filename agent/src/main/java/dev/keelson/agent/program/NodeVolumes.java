package dev.keelson.agent.program;

import dev.keelson.agent.eviction.Threshold;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.server.VolumeDialer;
import dev.keelson.agent.volume.backup.Backups;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.agent.volume.job.JobContext;
import dev.keelson.agent.volume.job.PeerConnection;
import dev.keelson.agent.volume.job.VolumeJobs;
import dev.keelson.agent.volume.job.VolumeService;
import dev.keelson.agent.volume.local.LocalVolumes;
import dev.keelson.agent.volume.replica.ReplicatedVolumes;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the provisioner and the jobs of local volumes to the rest of the agent.
 *
 * @param cluster a client that may list all volumes
 */
record NodeVolumes(AgentSettings settings, ApiClient cluster, BackupPods pods, VolumeHomes homes, Backups backups,
    ReplicatedVolumes replicated) implements JobContext {
  private static final Logger LOG = LoggerFactory.getLogger(NodeVolumes.class);

  /** Resumes the pods that an interrupted backup left paused. Needs no API, and waits for no hook. */
  static NodeVolumes recover(AgentSettings settings, ApiClient cluster, BackupPods pods) {
    var homes = pods.equipment().volumes().homes();
    var flags = settings.volumes();
    var backups = new Backups(new Backups.Settings(homes.directory().resolve(".backups"), flags.bandwidth(),
        flags.pauseLimit(), flags.hookLimit()), homes, new Jail(homes.directory()), pods,
        () -> NodeAccess.gateway(settings));
    try {
      backups.recover();
    } catch (IOException failed) {
      LOG.warn("Failed to clean up after an interrupted backup; the next one will retry: {}", failed.getMessage());
    }
    return new NodeVolumes(settings, cluster, pods, homes, backups, new ReplicatedVolumes(homes));
  }

  /** The node's pods must be known by now. */
  VolumeService start(ApiClient client, Lister<Node> nodes, EventRecorder events, AgentMetrics metrics, Closer parts)
      throws IOException, InterruptedException {
    homes.setReserve(bytes -> Threshold.minimumFree(settings.limits().eviction().hard(), Resource.DISK, bytes).value());
    homes.setActivePods(this::activePods);
    var jobs = parts.add(VolumeJobs.start(this, homes, backups, settings.volumes().bandwidth(), ForwardClock.SYSTEM));
    var host = new LocalVolumes.Host(settings.name(), () -> nodes.get(ObjectKey.of(settings.name())));
    var volumes = parts.add(
        LocalVolumes.start(cluster, client, homes, host, events, ForwardClock.SYSTEM, new SecureRandom())).volumes();
    var _ = volumes.listen(jobs::volumeChanged);
    parts.add(replicated).start(new NodeReplicas(this, client, nodes), volumes);
    metrics.add(replicated::metrics);
    return jobs;
  }

  @Override
  public String nodeName() {
    return settings.name();
  }

  /** Agents may list volumes, but get only those of their pods. */
  @Override
  public Optional<PersistentVolume> volume(String name) {
    return cluster.list(PersistentVolume.TYPE, Selection.ofFields("metadata.name=" + name)).stream().findFirst();
  }

  @Override
  public List<Pod> activePods() {
    return pods.active();
  }

  @Override
  public Path cgroup(Pod pod) {
    return pods.cgroup(pod);
  }

  @Override
  public PeerConnection connect(Peer peer, String transfer) throws IOException {
    return VolumeDialer.connect(peer, transfer, new ServingIdentity(settings).caCertificates());
  }
}
