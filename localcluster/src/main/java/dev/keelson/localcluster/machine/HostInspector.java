package dev.keelson.localcluster.machine;

import static java.util.stream.Collectors.toSet;

import dev.keelson.base.PortOwner;
import dev.keelson.base.TextFile;
import dev.keelson.localcluster.plan.DownPlan;
import dev.keelson.localcluster.plan.EgressPlan;
import dev.keelson.localcluster.plan.Host;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.ObservedState;
import dev.keelson.localcluster.plan.Prerequisites;
import dev.keelson.localcluster.plan.Setting;
import dev.keelson.localcluster.plan.UpPlan;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.pki.EncryptionKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Inspects the machine and the running cluster, as input for plans. Changes nothing. */
public final class HostInspector {
  private static final List<String> RESOLVER_FILES = List.of("/etc/resolv.conf", "/run/systemd/resolve/resolv.conf",
      "/run/NetworkManager/no-stub-resolv.conf", "/run/dnsmasq/resolv.conf");
  private static final List<String> CNI_DIRECTORIES = List.of("/usr/lib/cni", "/usr/libexec/cni", "/opt/cni/bin");

  private HostInspector() {}

  /** Whether this process runs inside a node, where the cluster's directory is visible but its processes are not. */
  public static boolean isInNode() {
    return Files.exists(Path.of("/run/keelson-local-node"));
  }

  public static ObservedState running(Layout layout) {
    var prefix = layout.name("");
    return new ObservedState(DownPlan.processes().filter(each -> Processes.find(layout, each).isPresent())
        .collect(toSet()), fileNames(Path.of("/run/netns")).stream().filter(name -> name.startsWith(prefix))
            .map(name -> name.substring(prefix.length())).collect(toSet()),
        Processes.readOrEmpty(Path.of("/proc/net/dev")).contains(layout.name() + ":"), fileNames(layout.directory()));
  }

  private static Set<String> fileNames(Path directory) {
    try (var files = Files.isDirectory(directory) ? Files.list(directory) : Stream.<Path>empty()) {
      return files.map(file -> file.getFileName().toString()).collect(toSet());
    } catch (IOException _) {
      return Set.of(); // the directory belongs to another user
    }
  }

  public static Host host(Layout layout, Host.Product product) {
    boolean isRoot = Account.isRoot();
    boolean forNodes = isRoot && layout.hasContainers();
    var network = new Host.Network(hasIpv6(), forNodes ? Programs.run("ip", "-4", "-o", "route").lines() : List.of(),
        takenPorts(layout), RESOLVER_FILES.stream().map(HostInspector::resolverFile).toList());
    return new Host(isRoot, forNodes && Programs.run("unshare", "--mount", "--uts", "--ipc", "--cgroup", "--net",
        "--pid", "--fork", "mount", "-t", "proc", "proc", "/proc").succeeded(),
        Prerequisites.programs(layout).stream().filter(HostInspector::isInstalled).collect(toSet()), product, network,
        firewall(layout));
  }

  /** Queries iptables only for a cluster with egress, because a query loads its kernel modules. */
  public static Host.Firewall firewall(Layout layout) {
    if (!Account.isRoot()) {
      return Host.Firewall.UNKNOWN;
    }
    var tables = Programs.run("nft", "list", "tables", "ip").lines().stream()
        .map(line -> line.substring(line.lastIndexOf(' ') + 1)).collect(toSet());
    boolean hasEgress = layout.settings().is(Setting.EGRESS) || tables.contains(EgressPlan.table(layout));
    return new Host.Firewall(Processes.readOrEmpty(Path.of("/proc/sys/net/ipv4/ip_forward")).strip().equals("1"),
        tables, hasEgress ? Programs.run("iptables", "-w", "-S", "FORWARD").lines() : List.of());
  }

  /** A kernel may have IPv6 and still disable it in every new namespace. */
  private static boolean hasIpv6() {
    return Files.exists(Path.of("/proc/net/if_inet6"))
        && !Processes.readOrEmpty(Path.of("/sys/module/ipv6/parameters/disable_ipv6")).strip().equals("1");
  }

  private static boolean isInstalled(String program) {
    return program.equals(Prerequisites.CNI_PLUGINS)
        ? CNI_DIRECTORIES.stream().anyMatch(directory -> Files.isExecutable(Path.of(directory, "bridge")))
        : Programs.find(program).isPresent();
  }

  private static String resolverFile(String file) {
    try {
      return TextFile.textIfExists(Path.of(file));
    } catch (IOException _) {
      return ""; // the plan warns if no file names a server
    }
  }

  private static Map<Integer, String> takenPorts(Layout layout) {
    var taken = new HashMap<Integer, String>();
    layout.indexes().stream().flatMap(i -> Prerequisites.ports(layout, i).stream()).forEach(port -> {
      try (var socket = new ServerSocket()) {
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      } catch (IOException _) {
        taken.put(port, PortOwner.of(port).orElse(""));
      }
    });
    return taken;
  }

  /** Reads the cluster's secrets, and generates missing ones. */
  public static UpPlan.Secrets secrets(Layout layout) throws IOException {
    var random = new SecureRandom();
    var key = Processes.readOrEmpty(layout.file("registry.key")).strip();
    return new UpPlan.Secrets(key.isEmpty() ? HexFormat.of().formatHex(random.generateSeed(16)) : key,
        JoinToken.read(layout.serverToken()).orElseGet(() -> JoinToken.forServers(random)),
        EncryptionKeys.first(random));
  }
}
