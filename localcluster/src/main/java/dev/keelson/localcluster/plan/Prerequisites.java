package dev.keelson.localcluster.plan;

import dev.keelson.base.UserError;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks whether a machine can run a local cluster, before anything is changed. */
public final class Prerequisites {
  /** Stands for the CNI plugins, which are not on the PATH. */
  public static final String CNI_PLUGINS = "the CNI plugins";

  /** The required programs, and the Debian package of each. */
  private static final Map<String, String> REQUIRED_PACKAGES = Map.of("containerd", "containerd", "nft", "nftables",
      "ip", "iproute2", "conntrack", "conntrack", "nsenter", "util-linux", "unshare", "util-linux",
      "setpriv", "util-linux", "bash", "bash", CNI_PLUGINS, "containernetworking-plugins");

  /** Routes with a shorter prefix are ignored: they replace the default route, as those of a VPN do. */
  private static final int PREFIX_MIN = 8;

  private Prerequisites() {}

  /** The programs that a plan has to know about. */
  public static List<String> programs(Layout layout) {
    return Stream.of(REQUIRED_PACKAGES.keySet().stream(), Stream.of("runc", "crun", "iptables", "docker-registry"),
        layout.settings().find(Setting.OCI_RUNTIME).stream().flatMap(names -> Stream.of(names.split(","))))
        .flatMap(names -> names).distinct().toList();
  }

  /** The ports that the cluster opens on the machine for a member. */
  public static List<Integer> ports(Layout layout, int index) {
    var ports = new ArrayList<>(List.of(layout.clientPort(index), layout.apiPort(index)));
    if (!layout.hasContainers()) {
      ports.add(1, layout.peerPort(index));
    } else if (index == 0) {
      ports.add(layout.proxyPort());
      if (!layout.hasDockerRegistry()) {
        ports.add(layout.registryPort());
      }
    }
    return ports;
  }

  /** Returns the reason why real nodes cannot run, if there is one. */
  public static Optional<String> containerProblem(Layout layout, Host host, Caller caller) {
    if (!host.isRoot()) {
      return Optional.of("only root can create nodes: run \"sudo " + caller.command("up") + "\""
          + (caller.isCheckout() ? "" : ", or simulate nodes with --hollow=3"));
    }
    return missingPrograms(layout, host, caller)
        .or(() -> host.allowsNamespaces() ? Optional.empty() : Optional.of("this kernel, or the container that this"
            + " runs in, does not permit new namespaces: use a virtual machine or a privileged container"))
        .or(() -> routeConflict(layout, host.network().routes(), caller));
  }

  private static Optional<String> missingPrograms(Layout layout, Host host, Caller caller) {
    var missing = new TreeMap<>(REQUIRED_PACKAGES);
    if (layout.settings().get(Setting.PROXY_MODE).equals("iptables")) {
      missing.put("iptables", "iptables");
    }
    if (layout.hasDockerRegistry()) {
      missing.put("docker-registry", "docker-registry");
    }
    if (layout.settings().find(Setting.OCI_RUNTIME).isEmpty() && !host.programs().contains("crun")) {
      missing.put("runc", "runc");
    }
    missing.keySet().removeAll(host.programs());
    if (!missing.isEmpty()) {
      return Optional.of("nodes need " + String.join(", ", missing.keySet()) + ": on Debian, run \"sudo apt install "
          + String.join(" ", new TreeSet<>(missing.values())) + "\"");
    }
    return layout.indexes().stream().map(i -> LaunchCommands.ociRuntime(layout, host, i))
        .filter(runtime -> !host.programs().contains(runtime)).findFirst().map(runtime -> "the OCI runtime " + runtime
            + " is not installed: install it, or choose another, as with "
            + caller.setting(Setting.OCI_RUNTIME, "runc"));
  }

  /** Finds a route that overlaps the cluster's ranges. A narrower route inside the service range is harmless. */
  private static Optional<String> routeConflict(Layout layout, List<String> routes, Caller caller) {
    var ipv4 = layout.ipv4();
    for (var range : List.of(ipv4.nodeCidr(), ipv4.pods(), ipv4.services())) {
      for (var route : routes) {
        var target = Stream.of(route.split(" ")).limit(2).filter(word -> word.matches("[\\d.]{7,}(/\\d+)?")).findFirst()
            .filter(found -> prefixLength(found) >= PREFIX_MIN
                && !(route + " ").contains(" dev " + layout.name() + " "));
        if (target.isPresent() && (covers(target.get(), range)
            || (!range.equals(ipv4.services()) && covers(range, target.get())))) {
          var other = layout.settings().get(Setting.NETWORK).equals("172.29") ? "172.30" : "172.29";
          return Optional.of("this machine already has a route to " + range + " (" + route.strip()
              + "): choose another network, as with " + caller.setting(Setting.NETWORK, other));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether a network contains the first address of another. */
  private static boolean covers(String network, String other) {
    return (addressBits(network) ^ addressBits(other)) >>> (32 - prefixLength(network)) == 0;
  }

  private static int addressBits(String network) {
    return ByteBuffer.wrap(Inet4Address.ofLiteral(network.replaceFirst("/.*", "")).getAddress()).getInt();
  }

  private static int prefixLength(String network) {
    return network.contains("/") ? Integer.parseInt(network.substring(network.indexOf('/') + 1)) : 32;
  }

  /** Fails if another program listens on a needed port. {@code before} is the layout of the running cluster. */
  public static void checkPorts(Layout layout, Layout before, ObservedState running, Host host, Caller caller) {
    // An up that was killed may have left only the forwarder, and a forwarder of earlier versions is not recognised.
    boolean forwards = running.processes().contains(Layout.FORWARDER)
        || (!running.files().contains("up.conf") && running.namespaces().contains(Layout.HUB));
    var own = before.indexes().stream()
        .filter(i -> before.hasContainers() ? forwards : running.processes().contains(Layout.member(i)))
        .flatMap(i -> ports(before, i).stream()).toList();
    layout.indexes().stream().flatMap(i -> ports(layout, i).stream())
        .filter(port -> host.network().takenPorts().containsKey(port) && !own.contains(port)).findFirst()
        .ifPresent(port -> {
          var owner = host.network().takenPorts().getOrDefault(port, "");
          throw new UserError("port " + port + " is taken" + (owner.isEmpty() ? "" : " by " + owner) + ": "
              + (owner.startsWith("etcd ") ? "stop Debian's etcd with \"sudo systemctl stop etcd\", or " : "")
              + "choose other ports, as with "
              + caller.setting(Setting.PORT_BASE, layout.clientPort(0) / 1000 == 12 ? "13000" : "12000"));
        });
  }
}
