package dev.keelson.setup.check;

import dev.keelson.agent.cgroup.CgroupCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Checks the kernel's version, modules, cgroups, memory and swap. */
final class KernelChecks {
  /** The minimum memory. It is below 1 GB and 512 MB, because MemTotal excludes what firmware and kernel reserve. */
  private static final long SERVER_MIB_MIN = 900;
  private static final long NODE_MIB_MIN = 410;

  private final Path root;
  private final Probe probe;
  private final MachineProfile needs;
  private final Distribution distribution;
  private final String release;

  /** @param option its switch in the kernel's configuration, without CONFIG_ */
  private record KernelModule(String name, String option, boolean required, String purpose) {}

  private enum Presence {
    AVAILABLE,
    /** Installed, but there is no modprobe to load it. */
    NO_LOADER,
    /** Installed, but a rule in modprobe.d replaces its loading. */
    DISABLED,
    MISSING,
    UNKNOWN
  }

  KernelChecks(Path root, Probe probe, MachineProfile needs, Distribution distribution) {
    this.root = root;
    this.probe = probe;
    this.needs = needs;
    this.distribution = distribution;
    this.release = SystemText.read(root.resolve("proc/sys/kernel/osrelease")).orElse("").strip();
  }

  List<Finding> version() throws IOException {
    var version = Version.findIn(release).orElseThrow(() -> new IOException("cannot determine the kernel version"));
    // kube-proxy asks for the same for its nftables rules.
    return List.of(version.isBefore(5, 13)
        ? Check.KERNEL.warning("Linux " + release + " is older than 5.13, and may refuse the rules of Services and"
            + " network policies", distribution.upgradeAll() + " && reboot")
        : Check.KERNEL.ok("Linux " + release));
  }

  List<Finding> cgroups() throws IOException {
    return List.of(CgroupCheck.problem(root).map(problem -> Check.CGROUPS.error(problem.cause(), problem.remedy()))
        .orElse(Check.CGROUPS.ok("cgroup " + (Files.exists(root.resolve("sys/fs/cgroup/cgroup.controllers"))
            ? "v2" : "v1") + " with the controllers cpu, memory and pids")));
  }

  List<Finding> memory() throws IOException {
    long mib = SystemText.lines(root.resolve("proc/meminfo")).stream()
        .filter(line -> line.matches("MemTotal: +\\d+ kB")).map(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst().orElseThrow(() -> new IOException("cannot read MemTotal in /proc/meminfo")) >> 10;
    var found = mib + " MiB of memory";
    if (mib >= (needs.mayBeServer() ? SERVER_MIB_MIN : NODE_MIB_MIN)) {
      return List.of(Check.MEMORY.ok(found));
    }
    return List.of(Check.MEMORY.warning(found + "; a server needs " + SERVER_MIB_MIN + " MiB and a node " + NODE_MIB_MIN
        + " MiB, or pods may be evicted and processes killed",
        mib >= NODE_MIB_MIN ? "add memory, or join this machine as a node" : "add memory"));
  }

  List<Finding> swap() {
    var devices = SystemText.lines(root.resolve("proc/swaps")).stream().skip(1)
        .map(line -> line.replaceFirst("\\s.*", "")).filter(device -> !device.isEmpty()).toList();
    if (devices.isEmpty()) {
      return List.of(Check.SWAP.ok("swap is off"));
    }
    boolean hasNoswap = Version.findIn(release).filter(version -> !version.isBefore(6, 4)).isPresent();
    var permanentFix = Files.exists(root.resolve("etc/dphys-swapfile")) ? "systemctl disable dphys-swapfile"
        : devices.contains("/dev/zram0") ? "systemctl mask dev-zram0.swap"
        : "sed -i '/^[^#].*\\sswap\\s/s/^/#/' /etc/fstab";
    return List.of(Check.SWAP.warning("swap is on (" + String.join(", ", devices) + "); containers do not use it, but "
        + (hasNoswap ? "" : "secret volumes can be written to it before Linux 6.4, and ")
        + "Keelson's own processes respond slowly when they are swapped out", "swapoff -a && " + permanentFix));
  }

  private List<KernelModule> neededModules() {
    var modules = new ArrayList<>(List.of(new KernelModule("nf_tables", "NF_TABLES", true, "Services"),
        new KernelModule("nf_conntrack", "NF_CONNTRACK", true, "Services"),
        new KernelModule("nf_nat", "NF_NAT", true, "Services")));
    if (needs.hasOwnRuntime()) {
      modules.add(new KernelModule("overlay", "OVERLAY_FS", true, "the file systems of containers"));
    }
    if (needs.hasPodNetwork()) {
      modules.addAll(List.of(new KernelModule("bridge", "BRIDGE", true, "the pod network"),
          new KernelModule("veth", "VETH", true, "the pod network"),
          new KernelModule("br_netfilter", "BRIDGE_NETFILTER", true, "Services and network policies within a node")));
    }
    if (needs.podNetwork().matches("auto|vxlan")) {
      modules.add(new KernelModule("vxlan", "VXLAN", needs.podNetwork().equals("vxlan"),
          "pod traffic to nodes without a direct route"));
    }
    if (needs.podNetwork().equals("wireguard") && !probe.hasProgram("wireguard-go")) {
      modules.add(new KernelModule("wireguard", "WIREGUARD", true, "--pod-network=wireguard"));
    }
    return modules;
  }

  List<Finding> modules() throws InterruptedException {
    var directory = root.resolve("lib/modules").resolve(release);
    var builtIn = SystemText.lines(directory.resolve("modules.builtin"));
    var files = SystemText.lines(directory.resolve("modules.dep")).stream()
        .map(line -> directory.resolve(line.substring(0, Math.max(0, line.indexOf(':'))))).toList();
    var options = SystemText.read(root.resolve("proc/config.gz"))
        .or(() -> SystemText.read(root.resolve("boot/config-" + release))).orElse("").lines().toList();
    var findings = new ArrayList<Finding>();
    var available = new ArrayList<String>();
    for (var module : neededModules()) {
      var presence = presence(module, builtIn, files, options);
      if (presence == Presence.AVAILABLE) {
        available.add(module.name());
      } else {
        findings.add(finding(module, presence, !files.isEmpty()));
      }
    }
    if (!available.isEmpty()) {
      findings.addFirst(Check.MODULES.ok("available: " + String.join(", ", available)));
    }
    return findings;
  }

  private Presence presence(KernelModule module, List<String> builtIn, List<Path> files, List<String> options)
      throws InterruptedException {
    var file = "/" + module.name() + ".ko";
    if (isLoaded(module) || options.contains("CONFIG_" + module.option() + "=y")
        || builtIn.stream().anyMatch(line -> line.endsWith(file))) {
      return Presence.AVAILABLE;
    }
    if (files.stream().anyMatch(path -> path.toString().contains(file) && Files.exists(path))) {
      if (!probe.hasProgram("modprobe")) {
        return Presence.NO_LOADER;
      }
      return probe.output("modprobe", "--dry-run", "--verbose", module.name()).orElse("").lines()
          .anyMatch(line -> line.matches("install \\S*(true|false)\\s*")) ? Presence.DISABLED : Presence.AVAILABLE;
    }
    // A container has no module files, and its host loads modules on demand, except for br_netfilter.
    return !files.isEmpty() || options.contains("# CONFIG_" + module.option() + " is not set")
        || module.name().equals("br_netfilter") ? Presence.MISSING : Presence.UNKNOWN;
  }

  /** A built-in module has a directory in /sys/module only if it has parameters. */
  private boolean isLoaded(KernelModule module) {
    return Files.exists(root.resolve("sys/module").resolve(module.name()))
        || (module.name().equals("br_netfilter") && Files.exists(root.resolve("proc/sys/net/bridge")));
  }

  private Finding finding(KernelModule module, Presence presence, boolean hasFiles) {
    var subject = "the kernel module " + module.name() + ", needed for " + module.purpose() + ", ";
    var load = "modprobe " + module.name();
    return switch (presence) {
      case NO_LOADER -> Check.MODULES.problem(module.required(), subject + "is not loaded, and modprobe is missing",
          distribution.install("kmod") + " && " + load);
      case DISABLED -> Check.MODULES.problem(module.required(), subject + "is disabled in modprobe.d",
          "sed -i '/^install " + module.name() + " /d' /etc/modprobe.d/*.conf && " + load);
      case MISSING -> hasFiles
          ? Check.MODULES.problem(module.required(), subject + "is not installed", installModules() + " && " + load)
          : Check.MODULES.problem(module.required(), subject + "is not loaded, and there is no /lib/modules/" + release
              + " (reboot after a kernel upgrade; in a container, load it on the host)", load);
      case UNKNOWN, AVAILABLE -> Check.MODULES.skipped(
          subject + "may be missing or built in; it cannot be checked without /lib/modules/" + release, load);
    };
  }

  private String installModules() {
    if (Distribution.ids(root).contains("ubuntu")) {
      return distribution.install("linux-modules-extra-" + release);
    }
    return switch (distribution) {
      case DEBIAN -> "apt reinstall linux-image-" + release;
      case FEDORA -> distribution.install(List.of("kernel-modules-" + release, "kernel-modules-extra-" + release));
      case SUSE -> distribution.install("kernel-default");
      case ARCH -> distribution.install("linux");
    };
  }
}
