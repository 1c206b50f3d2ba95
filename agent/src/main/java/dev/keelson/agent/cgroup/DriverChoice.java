package dev.keelson.agent.cgroup;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the cgroup driver when the agent starts.
 *
 * @param flag the value of {@code --cgroup-driver}
 * @param inUse the drivers in whose groups processes run
 * @param systemd whether systemd is the machine's init
 * @param systemBus whether the machine has a D-Bus daemon
 */
public record DriverChoice(Optional<CgroupDriver> flag, Set<CgroupDriver> inUse, boolean systemd, boolean systemBus) {
  private static final Logger LOG = LoggerFactory.getLogger(DriverChoice.class);

  /** Inspects the machine below {@code root}. Throws, with cause and remedy, if a controller is missing. */
  public static DriverChoice read(Path root, Optional<CgroupDriver> flag) throws IOException {
    var problem = CgroupCheck.problem(root);
    if (problem.isPresent()) {
      throw new IOException(problem.get().toString());
    }
    var tree = CgroupMounts.tree(Mount.readTable(root.resolve("proc/self/mountinfo")));
    var inUse = EnumSet.noneOf(CgroupDriver.class);
    for (var driver : CgroupDriver.values()) {
      if (!tree.processes(driver.top()).isEmpty()) {
        inUse.add(driver);
      }
    }
    // A container may see the /run of a host with systemd.
    boolean systemd = Files.isDirectory(root.resolve("run/systemd/system"))
        && ControlFiles.text(root.resolve("proc/1"), "comm").equals("systemd");
    return new DriverChoice(flag, inUse, systemd, Files.exists(root.resolve("run/dbus/system_bus_socket")));
  }

  /** Chooses for the agent's own containerd. Containers cannot be moved, so their driver is kept while they run. */
  public CgroupDriver forManagedRuntime(String ociRuntime) throws IOException {
    // Only runc talks to systemd directly when there is no D-Bus daemon.
    boolean reachesSystemd = systemBus || Path.of(ociRuntime).endsWith("runc");
    var wanted = requireUsable(flag.orElse(systemd && reachesSystemd ? CgroupDriver.SYSTEMD : CgroupDriver.CGROUPFS),
        "--cgroup-driver=systemd", "remove the flag");
    if (wanted == CgroupDriver.SYSTEMD && !reachesSystemd) {
      throw new IOException("--cgroup-driver=systemd: " + ociRuntime + " needs a D-Bus daemon to reach systemd;"
          + " install the package dbus, or remove the flag");
    }
    // With both in use, the agent's pods are those of cgroupfs, which earlier releases always used.
    var running = inUse.contains(CgroupDriver.CGROUPFS) && flag.isEmpty()
        ? Optional.of(CgroupDriver.CGROUPFS) : runningInsteadOf(wanted);
    if (running.isEmpty() || running.get() == wanted) {
      return wanted;
    }
    LOG.warn("Keeping the cgroup driver {}, because containers run with it; the agent changes to {} when it starts"
        + " while none runs, as after a reboot", running.get(), wanted);
    return running.get();
  }

  /**
   * Chooses for the runtime of {@code --runtime-endpoint}, which can start containers only with its own driver.
   *
   * @param configured the runtime's driver; empty if the runtime does not report it
   */
  public CgroupDriver forExternalRuntime(Optional<CgroupDriver> configured) throws IOException {
    if (configured.isPresent() && flag.isPresent() && !configured.equals(flag)) {
      throw new IOException("--cgroup-driver=" + flag.get() + ": the container runtime uses the cgroup driver "
          + configured.get() + "; remove the flag, or change the runtime's configuration (containerd: SystemdCgroup)");
    }
    var driver = configured.or(() -> flag).or(() -> runningInsteadOf(CgroupDriver.CGROUPFS))
        .orElse(CgroupDriver.CGROUPFS);
    if (configured.isEmpty() && flag.isEmpty()) {
      LOG.warn("The container runtime does not report its cgroup driver; assuming {}. Set --cgroup-driver if it uses"
          + " another", driver);
    }
    runningInsteadOf(driver).ifPresent(other -> LOG.warn("Containers run with the cgroup driver {}, but the runtime"
        + " now uses {}; their pods have no metrics until they are deleted or the node reboots", other, driver));
    return requireUsable(driver, "the container runtime uses the cgroup driver systemd", "configure it for cgroupfs");
  }

  private Optional<CgroupDriver> runningInsteadOf(CgroupDriver wanted) {
    return inUse.contains(wanted) ? Optional.empty()
        : inUse.stream().filter(driver -> systemd || driver != CgroupDriver.SYSTEMD).findAny();
  }

  private CgroupDriver requireUsable(CgroupDriver driver, String source, String remedy) throws IOException {
    if (driver == CgroupDriver.SYSTEMD && !systemd) {
      throw new IOException(source + ", but systemd is not the init system of this machine: " + remedy);
    }
    return driver;
  }
}
