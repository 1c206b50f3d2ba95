package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.OwnedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads and restores the kernel settings that {@link KernelSettings}, {@link ConntrackLimits} and the load balancers
 * change, and those that the kernel changes along with them.
 *
 * @param net {@code /proc/sys/net}
 */
public record KernelDefaults(Path net) {
  public static final KernelDefaults HOST = new KernelDefaults(Path.of("/proc/sys/net"));
  private static final String FORWARD = "ipv4/ip_forward";
  private static final String FORWARD_IPV6 = "ipv6/conf/all/forwarding";
  private static final String DEVICES = "ipv4/conf";

  /** Returns the current values, by path. */
  public Map<String, String> read() throws IOException {
    var names = new ArrayList<>(List.of(FORWARD, "ipv4/conf/all/accept_redirects", "ipv4/conf/all/route_localnet",
        "bridge/bridge-nf-call-iptables", "bridge/bridge-nf-call-ip6tables"));
    names.addAll(ConntrackLimits.names());
    for (var directory : OwnedFiles.entries(net.resolve(DEVICES))) {
      var device = directory.getFileName();
      names.addAll(List.of(DEVICES + "/" + device + "/forwarding", "ipv6/conf/" + device + "/forwarding",
          "ipv6/conf/" + device + "/accept_ra", "ipv6/conf/" + device + "/proxy_ndp",
          "ipv6/neigh/" + device + "/proxy_delay"));
    }
    var values = new TreeMap<String, String>();
    for (var name : names) {
      try {
        values.put(name, Files.readAllLines(net.resolve(name)).getFirst());
      } catch (NoSuchFileException absent) {
        // No IPv6, no bridges, or the device has just been deleted.
      }
    }
    return values;
  }

  /**
   * Restores the values from before the agent, whose devices must be gone. Forwarding stays on if the machine has got
   * other devices since: Docker and the like enable it once, and would be cut off.
   *
   * @return those devices, if forwarding was left on for them
   */
  public List<String> restore(Map<String, String> before) throws IOException {
    var devices = read().keySet().stream().filter(name -> name.startsWith(DEVICES) && name.endsWith("/forwarding")
        && !before.containsKey(name)).map(name -> name.split("/", -1)[2]).toList();
    // Writing one of the two main switches overwrites the values of all devices.
    var order = Comparator.comparing((String name) -> !name.equals(FORWARD) && !name.equals(FORWARD_IPV6));
    for (var name : before.keySet().stream().sorted(order).toList()) {
      var file = net.resolve(name);
      if (Files.exists(file)) {
        var now = Files.readAllLines(file).getFirst();
        if (!now.equals(before.get(name)) && isChangedByAgent(name, now, before)
            && (devices.isEmpty() || !isForForwarding(name))) {
          Files.writeString(file, before.getOrDefault(name, now) + "\n");
        }
      }
    }
    return "0".equals(before.get(FORWARD)) ? devices : List.of();
  }

  private static boolean isForForwarding(String name) {
    return !name.endsWith("/route_localnet") && !name.contains("/proxy_") && !name.startsWith("netfilter/");
  }

  /** Whether the agent may have set this value. The administrator has set any other. */
  private static boolean isChangedByAgent(String name, String now, Map<String, String> before) {
    if (ConntrackLimits.names().contains(name)) {
      return ConntrackLimits.sets(name, now, Runtime.getRuntime().availableProcessors());
    }
    return switch (name.substring(name.lastIndexOf('/') + 1)) {
      case "forwarding", "accept_redirects" -> "0".equals(before.get(name.startsWith("ipv4") ? FORWARD : FORWARD_IPV6));
      case "accept_ra" -> now.equals("2");
      case "proxy_delay" -> now.equals("0");
      default -> now.equals("1");
    };
  }
}
