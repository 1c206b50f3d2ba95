package dev.keelson.agent.network.dns;

import dev.keelson.agent.linux.MachineProcesses;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** Removes what {@link DnsProcess} leaves when the agent stops. */
public final class DnsRemoval {
  private DnsRemoval() {}

  /** Kills the DNS servers, including one that does not listen at the handover socket yet. */
  public static void stop(Class<?> main, Path handover) throws IOException, InterruptedException {
    MachineProcesses.terminate(servers(main, handover), Duration.ZERO);
    Files.deleteIfExists(handover);
  }

  /** Returns the DNS server processes other than this one. */
  static List<ProcessHandle> servers(Class<?> main, Path handover) {
    var start = List.of(main.getName(), handover.toString());
    return MachineProcesses.find(words -> Collections.indexOfSubList(words, start) >= 0);
  }

  /** Removes these addresses from the loopback device, if it has them. */
  public static void release(Tools tools, Collection<String> addresses) throws IOException, InterruptedException {
    for (var local : tools.readJson("ip", "-j", "addr", "show", "dev", "lo").findValuesAsText("local")) {
      var address = InetAddress.ofLiteral(local);
      if (!address.isLoopbackAddress() && addresses.contains(address.getHostAddress())) {
        tools.run("ip", "addr", "del", Network.of(address).toString(), "dev", "lo");
      }
    }
  }
}
