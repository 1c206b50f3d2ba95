package dev.keelson.agent.program;

import dev.keelson.agent.cgroup.CgroupRemoval;
import dev.keelson.agent.fencing.GuardProcess;
import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.MachineProcesses;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.baseline.Baseline;
import dev.keelson.agent.linux.systemd.Scopes;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.balancer.BalancerRemoval;
import dev.keelson.agent.network.dns.DnsRemoval;
import dev.keelson.agent.network.firewall.TableRemoval;
import dev.keelson.agent.network.podnetwork.KernelDefaults;
import dev.keelson.agent.network.podnetwork.NetworkRemoval;
import dev.keelson.agent.network.podnetwork.PodNetwork;
import dev.keelson.agent.network.proxy.IptablesRemoval;
import dev.keelson.agent.node.AddressDetection;
import dev.keelson.agent.node.StoredRegistration;
import dev.keelson.agent.offline.StateFile;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.runtime.archive.SharedArchives;
import dev.keelson.agent.runtime.containerd.ContainerdRemoval;
import dev.keelson.agent.runtime.containerd.CrictlConfig;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.agent.volume.replica.ReplicatedVolumes;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Removes from this machine what an agent has created outside its data directory. The agent must have exited. Each
 * step can be repeated, and the files that say what is to be removed are deleted last.
 */
public final class NodeReset {
  /** The entries of a data directory, in the order in which they may be deleted. */
  public static final List<String> DATA_ENTRIES = List.of(StateFile.NAME,
      "containerd", "containerd.log", "containerd.log.1", "pods", SharedArchives.DIRECTORY,
      "volumes", "devices", "reports", "reserve", "images", "image-pulls", "imported-images.json", "servers.json",
      "pki", StoredRegistration.UID_FILE, StoredRegistration.REMOVED_FILE, AddressDetection.FALLBACK_FILE,
      StoredRegistration.CLONED_FILE, NodeDns.DISABLED_FILE, Baseline.FILE + ".new", Baseline.FILE, "lock");
  /** Lets a database in a hostPath volume close its files. */
  private static final Duration POD_GRACE = Duration.ofSeconds(2);
  /** The DNS address to assume if the agent recorded none. */
  private static final List<String> DEFAULT_DNS = List.of("10.96.0.10");

  private final Linux linux = new NativeLinux();
  private final OwnedFiles files = new OwnedFiles(linux);
  private final List<Path> dataDirectories;
  private final NodeBaseline baseline;
  private final ContainerdRemoval containerd;
  private final Consumer<String> notices;

  /** Changes nothing yet. Needs at least one data directory. {@code notices} is told what is left in place. */
  public NodeReset(List<Path> dataDirectories, Consumer<String> notices) throws IOException {
    this.dataDirectories = dataDirectories;
    this.baseline = NodeBaseline.read(dataDirectories.stream()
        .filter(data -> Files.exists(data.resolve(Baseline.FILE))).findFirst().orElse(dataDirectories.getFirst()));
    this.containerd = new ContainerdRemoval(
        NodeAgent.CONTAINERD_STATE, dataDirectories.stream().map(data -> data.resolve("containerd")).toList());
    this.notices = notices;
  }

  /** Returns the data directory of the agent that was started last since the machine booted. */
  public static Optional<Path> lastDataDirectory() throws IOException {
    return Files.isSymbolicLink(NodeBaseline.DATA_LINK)
        ? Optional.of(Files.readSymbolicLink(NodeBaseline.DATA_LINK)) : Optional.empty();
  }

  /**
   * Whether an agent has run here. If not, the bridge, chains and logs with Kubernetes' usual names belong to another
   * distribution.
   */
  public boolean isNode() {
    return baseline.exists() || PodNetwork.isConfigured(NodeNetworking.CNI_CONFIG_DIR)
        || Files.exists(NodeAgent.CONTAINERD_STATE) || Files.exists(NodeNetworking.DNS_HANDOVER);
  }

  /** Removes the processes, mounts and control groups of pods, containerd, the DNS server and the guard. */
  public void removePods() throws IOException, InterruptedException {
    var pods = podUids();
    for (var socket : baseline.otherRuntimes()) {
      removeSandboxes(socket, pods);
    }
    DnsRemoval.stop(DnsMain.class, NodeNetworking.DNS_HANDOVER);
    containerd.stopDaemon();
    var groups = CgroupRemoval.of(linux.mounts());
    // A process may start others until it is killed.
    for (var grace = POD_GRACE; ; grace = Duration.ZERO) {
      var processes = Stream.concat(containerd.containerProcesses().stream(), groups.processes(pods).stream())
          .filter(process -> !MachineProcesses.command(process).isEmpty()).distinct().toList();
      if (processes.isEmpty()) {
        break;
      }
      ReplicatedVolumes.failBlockedWrites(processes);
      MachineProcesses.terminate(processes, grace);
    }
    GuardProcess.terminate(NodeFencing.DIRECTORY);
    containerd.removeShims(linux);
    Scopes.stopAll();
    if (!groups.remove(pods)) {
      notices.accept("Kept the cgroup kubepods: it has processes that are not from pods of this node.");
    }
    files.unmountBelow(NodeAgent.CONTAINERD_STATE);
    ReplicatedVolumes.removeDevices();
    for (var data : dataDirectories) {
      if (Files.exists(data.resolve("lock"))) {
        files.unmountBelow(data.resolve("pods"));
        VolumeHomes.unmountImages(data.resolve("volumes"), linux);
        files.unmountBelow(data.resolve("containerd/tmpmounts"));
        files.unmountBelow(data.resolve("containerd/io.containerd.grpc.v1.cri"));
      }
    }
    NodeBaseline.podsMount().remove();
    PluginDirectories.DEFAULT.removeVolumes(files, pods, baseline::existedBefore);
  }

  private Set<String> podUids() throws IOException {
    var uids = new HashSet<String>();
    for (var data : dataDirectories) {
      OwnedFiles.entries(data.resolve("pods")).forEach(pod -> uids.add(pod.getFileName().toString()));
    }
    return uids;
  }

  /** The runtime of {@code --runtime-endpoint} keeps running, with its images and its other containers. */
  private void removeSandboxes(Path socket, Set<String> pods) {
    try (var cri = Cri.open(socket)) {
      for (var sandbox : cri.sandboxes().list()) {
        if (pods.contains(sandbox.getMetadata().getUid())) {
          cri.sandboxes().stop(sandbox.getId());
          cri.sandboxes().remove(sandbox.getId());
        }
      }
    } catch (CriFailure failed) {
      notices.accept("Could not remove the pods from the container runtime at " + socket + " (" + failed.text()
          + "); their processes are killed, and \"crictl rmp --all\" removes the rest.");
    }
  }

  /** Removes devices, addresses, routes and rules, and restores the kernel's settings. */
  public void removeNetwork() throws IOException, InterruptedException {
    BalancerRemoval.remove(Tools.HOST);
    DnsRemoval.release(Tools.HOST, baseline.exists() ? baseline.dnsAddresses() : DEFAULT_DNS);
    if (baseline.exists() && !baseline.ranSinceBoot()) {
      return; // the reboot removed the node's devices and rules, so any with such names belong to others
    }
    NetworkRemoval.removeDevices(Tools.HOST);
    IptablesRemoval.remove(Tools.HOST, baseline.formerRules());
    TableRemoval.remove(Tools.HOST, baseline.formerRules());
    var devices = KernelDefaults.HOST.restore(baseline.kernelSettings());
    if (!devices.isEmpty()) {
      notices.accept("Left IP forwarding on, because " + String.join(", ", devices) + " appeared after the node and"
          + " may need it; \"sysctl net.ipv4.ip_forward=0\" turns it off.");
    }
  }

  /** Removes logs, the files of CNI and containerd's state, and the directories that were created for them. */
  public void removeFiles() throws IOException {
    for (var directory : NodeBaseline.LOG_DIRECTORIES) {
      for (var log : OwnedFiles.entries(directory)) {
        if (!baseline.existedBefore(log)) {
          files.delete(log);
        }
      }
    }
    NetworkRemoval.removeFiles(files, NodeNetworking.CNI_CONFIG_DIR, containerd.resources());
    CrictlConfig.HERE.remove();
    PluginDirectories.DEFAULT.remove(files, baseline::existedBefore, notices);
    for (var path : baseline.newPaths()) {
      try {
        Files.deleteIfExists(path);
      } catch (FileSystemException used) {
        // Another program has put files into the directory, or has mounted it.
      }
    }
    files.delete(NodeFencing.DIRECTORY);
    files.delete(NodeAgent.CONTAINERD_STATE);
  }

  /** Removes the last records. Call it after the data directories are deleted. */
  public void removeRecords() throws IOException {
    Files.deleteIfExists(NodeSelfTest.FAILURE_MARKER);
    Files.deleteIfExists(NodeBaseline.DATA_LINK);
    files.deleteIfEmpty(NodeBaseline.RUN);
  }
}
