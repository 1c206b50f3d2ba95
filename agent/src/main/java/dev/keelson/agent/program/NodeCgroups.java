package dev.keelson.agent.program;

import dev.keelson.agent.cgroup.CgroupDriver;
import dev.keelson.agent.cgroup.CgroupRemoval;
import dev.keelson.agent.cgroup.DriverChoice;
import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.node.machine.LinuxMachine;
import dev.keelson.agent.node.machine.MachinePaths;
import dev.keelson.agent.node.machine.Reserve;
import dev.keelson.agent.runtime.RuntimeCgroupDriver;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets up the cgroups of a node, with the same driver for agent and container runtime. */
final class NodeCgroups {
  private static final Logger LOG = LoggerFactory.getLogger(NodeCgroups.class);
  private static final Path PROC = MachinePaths.DEFAULT.proc();

  private final AgentSettings settings;
  private final DriverChoice choice;
  /** The driver of the agent's own containerd; empty with {@code --runtime-endpoint}. */
  private final Optional<CgroupDriver> ownDriver;

  /** Changes nothing yet. Throws with cause and remedy if this machine cannot run pods with these settings. */
  NodeCgroups(AgentSettings settings) throws IOException {
    this.settings = settings;
    this.choice = DriverChoice.read(Path.of("/"), settings.cgroups().driver());
    this.ownDriver = settings.runtime().isPresent()
        ? Optional.empty() : Optional.of(choice.forManagedRuntime(settings.containers().ociRuntime()));
  }

  /** Whether the agent's own containerd uses the systemd driver. */
  boolean isSystemd() {
    return ownDriver.equals(Optional.of(CgroupDriver.SYSTEMD));
  }

  /** Returns the resources that pods may not use. */
  Reserve reserve(LinuxMachine machine) throws IOException {
    var capacity = new HashMap<>(machine.capacity(settings.limits().podsMax()));
    capacity.put("pid", Long.toString(machine.processesMax()));
    return settings.cgroups().addTo(settings.limits().reserve(machine), capacity);
  }

  /** The runtime must be responding. */
  PodCgroups open(Cri cri, LinuxMachine machine) throws IOException, InterruptedException, CriFailure {
    var driver = ownDriver.isPresent() ? ownDriver.get() : choice.forExternalRuntime(RuntimeCgroupDriver.of(cri));
    LOG.info("Using the cgroup driver {}", driver);
    var reserve = reserve(machine);
    Map<String, String> limits = new HashMap<>(machine.allocatable(settings.limits().podsMax(), reserve));
    machine.allocatableProcesses(reserve).ifPresent(count -> limits.put("pid", Long.toString(count)));
    CgroupRemoval.of(Mount.readTable(PROC.resolve("self/mountinfo"))).removeAllBut(driver);
    return switch (driver) {
      case CGROUPFS -> PodCgroups.open(PROC, limits, reserve.memoryFree(), settings.limits().podPidsMax());
      case SYSTEMD -> PodCgroups.openSlices(PROC, limits, reserve.memoryFree(), settings.limits().podPidsMax());
    };
  }
}
