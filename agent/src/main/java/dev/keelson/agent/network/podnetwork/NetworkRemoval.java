package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.tool.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Removes the devices, routes and files of the pod network. */
public final class NetworkRemoval {
  private static final Path ADDRESSES = NetworkSettings.ADDRESS_STORES;
  /** The file name of a cached CNI result: network, sandbox, device. */
  private static final Pattern RESULT = Pattern.compile("(.+)-([0-9a-f]{64})-[^-]+");
  /** The directories that the CNI plugins and wireguard-go create and share with other networks, children first. */
  public static final List<Path> SHARED_DIRECTORIES =
      List.of(ADDRESSES, CniRecords.RESULTS, Path.of("/var/lib/cni"), Path.of("/run/cni"), WireGuard.SOCKETS);

  private NetworkRemoval() {}

  /** Removes the firewall openings, routes and devices. Neighbours and addresses disappear with their devices. */
  public static void removeDevices(Tools tools) throws IOException, InterruptedException {
    var errors = new HostFirewall(tools, NetworkSettings.STATE).apply(FirewallOpenings.NONE);
    if (!errors.isEmpty()) {
      throw new IOException("failed to remove the pod network from the firewall: " + String.join("; ", errors));
    }
    ProbeRoutes.remove(tools);
    for (var family : List.of("-4", "-6")) {
      if (!tools.readJson("ip", "-j", family, "route", "show", "proto", Routes.PROTOCOL).isEmpty()) {
        tools.run("ip", family, "route", "flush", "proto", Routes.PROTOCOL);
      }
    }
    var doomed = new ArrayList<String>();
    for (var link : tools.readJson("ip", "-j", "link", "show")) {
      var name = link.path("ifname").asText();
      // The kernel deletes the devices of a pod or the self-test some time after its namespace.
      if (link.path("master").asText().equals(CniConfiguration.BRIDGE)
          && (name.startsWith("veth") || name.startsWith("keelson-test"))) {
        doomed.addFirst(name);
      } else if (name.equals(CniConfiguration.BRIDGE) || Tunnel.isTunnelDevice(name) || name.equals(WireGuard.DEVICE)) {
        doomed.add(name);
      }
    }
    try {
      tools.runBatch("ip", doomed.stream().map(name -> "link del " + name).toList());
    } catch (IOException failed) {
      if (tools.readJson("ip", "-j", "link", "show").findValuesAsText("ifname").stream().anyMatch(doomed::contains)) {
        throw failed;
      }
    }
  }

  /** Also removes the results of {@code sandboxes}, which may never have been attached to the network. */
  public static void removeFiles(OwnedFiles files, Path configurations, Set<String> sandboxes) throws IOException {
    var results = OwnedFiles.entries(CniRecords.RESULTS).stream()
        .map(file -> RESULT.matcher(file.getFileName().toString()))
        .filter(name -> name.matches()).toList();
    var own = new HashSet<>(sandboxes);
    results.stream().filter(name -> name.group(1).equals(CniConfiguration.NETWORK))
        .forEach(name -> own.add(name.group(2)));
    for (var name : results) {
      if (own.contains(name.group(2))) {
        Files.deleteIfExists(CniRecords.RESULTS.resolve(name.group()));
      }
    }
    // wireguard-go removes its socket too, but may not have noticed yet that its device is gone.
    files.delete(WireGuard.SOCKETS.resolve(WireGuard.DEVICE + ".sock"));
    files.delete(NetworkSettings.STATE);
    files.delete(ADDRESSES.resolve(CniConfiguration.NETWORK));
    for (var name : List.of(CniDirectories.PRIORITY_FILE, CniConfiguration.FILE)) {
      for (var suffix : List.of(".new", ".cilium_bak", "")) { // Cilium renames the files of other networks
        files.delete(configurations.resolve(name + suffix));
      }
    }
  }
}
