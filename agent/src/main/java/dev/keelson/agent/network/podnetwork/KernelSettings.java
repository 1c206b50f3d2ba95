package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.Causes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The kernel settings that pod networking needs. All of them are switches that must be on.
 *
 * @param net {@code /proc/sys/net}
 * @param bridge whether pods may be on a bridge
 * @param six whether pods have IPv6 addresses
 * @param proxy whether the service proxy runs
 */
public record KernelSettings(Path net, boolean bridge, boolean six, boolean proxy) {
  static final Path NET = Path.of("/proc/sys/net");
  private static final String FORWARD_IPV6 = "ipv6/conf/all/forwarding";
  private static final String FILTER_BRIDGES = "bridge/bridge-nf-call-iptables";

  /** Applies the settings of a dual-stack node. */
  public static void write(Tools tools) throws IOException, InterruptedException {
    new KernelSettings(NET, true, true, true).apply(tools);
  }

  private List<String> names() {
    var names = new ArrayList<>(List.of("ipv4/ip_forward"));
    if (proxy) {
      names.add("ipv4/conf/all/route_localnet"); // node ports at 127.0.0.1
    }
    if (six) {
      names.add(FORWARD_IPV6);
    }
    if (bridge) { // Policies and services between the pods of one node. Pods always have link-local IPv6 addresses.
      names.addAll(List.of(FILTER_BRIDGES, "bridge/bridge-nf-call-ip6tables"));
    }
    return names;
  }

  static boolean hasBridgeFilter(Path net, Tools tools) throws IOException {
    return tools.runInNamespace(() -> Files.exists(net.resolve(FILTER_BRIDGES)));
  }

  static void loadBridgeFilter(Path net, Tools tools) throws IOException, InterruptedException {
    if (!hasBridgeFilter(net, tools)) {
      try {
        tools.run("modprobe", "br_netfilter");
      } catch (ToolFailure failed) {
        throw new ToolFailure("network policies and services need the kernel module br_netfilter; install kmod and the"
            + " kernel's extra modules, then run \"modprobe br_netfilter\": " + failed.getMessage(), failed);
      }
    }
  }

  /** Turns on the settings that are off, and fails if one stays off. */
  void apply(Tools tools) throws IOException, InterruptedException {
    if (bridge) {
      loadBridgeFilter(net, tools);
    }
    for (var name : disabledSettings(tools)) {
      try {
        tools.runInNamespace(() -> turnOn(name));
      } catch (IOException refused) {
        throw new ToolFailure("failed to set " + sysctl(name) + ": " + Causes.of(refused), refused);
      }
    }
    var disabled = disabledSettings(tools);
    if (!disabled.isEmpty()) {
      throw new ToolFailure(sysctl(disabled.getFirst()) + " was reset at once; find the program that sets it to 0");
    }
  }

  /** Returns the names of the settings that are off or missing. */
  List<String> disabledSettings(Tools tools) throws IOException {
    return tools.runInNamespace(() -> {
      var disabled = new ArrayList<String>();
      for (var name : names()) {
        if (!Files.exists(net.resolve(name)) || read(net.resolve(name)).equals("0")) {
          disabled.add(name);
        }
      }
      return disabled;
    });
  }

  private Path turnOn(String name) throws IOException {
    if (name.equals(FORWARD_IPV6)) {
      keepRouterAdvertisements();
    }
    return Files.writeString(net.resolve(name), "1\n");
  }

  /**
   * Sets accept_ra to 2, without which a forwarding device ignores router advertisements. Selects by device, not by
   * route, because at boot no router may have advertised yet. Skips pod devices: pods must not become routers.
   */
  private void keepRouterAdvertisements() throws IOException {
    for (var device : OwnedFiles.entries(net.resolve("ipv6/conf"))) {
      var accepts = device.resolve("accept_ra");
      if (!device.getFileName().toString().matches("all|default|lo|cni0|veth.*|keelson-.*")
          && read(accepts).equals("1") && read(device.resolve("forwarding")).equals("0")) {
        Files.writeString(accepts, "2\n");
      }
    }
  }

  /** Reads by lines: a sysctl file returns nothing on a second read, and Files.readString first reads one byte. */
  static String read(Path setting) throws IOException {
    return Files.readAllLines(setting).getFirst();
  }

  private static String sysctl(String name) {
    return "net." + name.replace('/', '.') + "=1";
  }
}
