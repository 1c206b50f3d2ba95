package dev.keelson.setup.check;

import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A Debian 13 machine under a temporary root, on which all checks pass until a test changes it. */
public class FakeProbe implements Probe {
  static final String RELEASE = "6.12.48+deb13-amd64";
  static final List<String> MODULES =
      List.of("nf_tables", "nf_conntrack", "nf_nat", "overlay", "bridge", "veth", "br_netfilter", "vxlan");

  public final MachineLayout layout;
  public final Map<Integer, String> listeners = new HashMap<>();
  public final Set<String> missingPrograms = new HashSet<>();
  /** By command line; any other command fails. */
  public final Map<String, String> outputs = new HashMap<>(Map.of(
      "containerd --version", "containerd github.com/containerd/containerd 1.7.24~ds1 1.7.24~ds1-6",
      "runc --version", "runc version 1.1.15+ds1\nspec: 1.1.0", "nft --version", "nftables v1.1.3",
      "iptables --version", "iptables v1.8.11 (nf_tables)", "conntrack --version", "conntrack v1.4.8",
      "iptables -w 10 -S", "-P INPUT ACCEPT\n-P FORWARD ACCEPT\n", "nft -j list chains", "{\"nftables\": []}"));
  /** By HOST:PORT; any other is open. */
  public final Map<String, Reach> unreachable = new HashMap<>();
  public boolean root = true;
  public boolean synchronizedClock = true;
  public Duration clockAhead = Duration.ZERO;
  public Disk disk = new Disk("ext4", 100L << 30, 50L << 30);

  public FakeProbe(Path root) throws IOException {
    layout = new MachineLayout(Files.createDirectories(root));
    put("etc/os-release", "ID=debian\n");
    put("proc/sys/kernel/osrelease", RELEASE + "\n");
    put("proc/self/mountinfo", "30 23 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw\n");
    put("sys/fs/cgroup/cgroup.controllers", "cpuset cpu io memory pids\n");
    put("proc/meminfo", "MemTotal:        4000000 kB\n");
    put("proc/swaps", "Filename\tType\tSize\tUsed\tPriority\n");
    put("lib/modules/" + RELEASE + "/modules.dep",
        MODULES.stream().map(name -> "kernel/" + name + ".ko.xz:\n").collect(Collectors.joining()));
    for (var module : MODULES) {
      put("lib/modules/" + RELEASE + "/kernel/" + module + ".ko.xz", "");
    }
    for (var plugin : List.of("bridge", "host-local", "loopback", "portmap")) {
      Files.setPosixFilePermissions(put("usr/lib/cni/" + plugin, ""), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
  }

  public final Path put(String file, String text) throws IOException {
    var path = layout.root().resolve(file);
    Files.createDirectories(path.getParent());
    return Files.writeString(path, text);
  }

  public final void delete(String file) throws IOException {
    Files.delete(layout.root().resolve(file));
  }

  @Override
  public boolean isRoot() {
    return root;
  }

  @Override
  public boolean hasProgram(String program) {
    return !missingPrograms.contains(program);
  }

  @Override
  public Optional<String> output(String... command) {
    return Optional.ofNullable(outputs.get(String.join(" ", command))).filter(_ -> hasProgram(command[0]));
  }

  @Override
  public Optional<String> portOwner(InetSocketAddress address) {
    return Optional.ofNullable(listeners.get(address.getPort()));
  }

  @Override
  public Disk disk(Path path) {
    return disk;
  }

  @Override
  public boolean isClockSynchronized() {
    return synchronizedClock;
  }

  @Override
  public Reach connect(String host, int port) {
    return unreachable.getOrDefault(host + ":" + port, Reach.OPEN);
  }

  @Override
  public Optional<Duration> clockAhead(String url) {
    return Optional.of(clockAhead);
  }
}
