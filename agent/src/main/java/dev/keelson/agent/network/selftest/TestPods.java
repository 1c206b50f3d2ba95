package dev.keelson.agent.network.selftest;

import dev.keelson.agent.linux.NetworkNamespace;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Two network namespaces, a client and a server, that are attached to the bridge as the CNI plugins attach pods. Only
 * the worker "self-test" uses them.
 */
final class TestPods implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TestPods.class);
  private static final String CLIENT_PORT = "keelson-test1";
  private static final String SERVER_PORT = "keelson-test2";
  /** The MAC addresses are fixed, so that the node's neighbour entries stay valid. */
  private static final String CLIENT_MAC = "02:6b:73:74:00:01";
  private static final String SERVER_MAC = "02:6b:73:74:00:02";

  private final Tools tools;
  private final NetworkNamespace client;
  private final NetworkNamespace server;
  private List<TestAddresses> addresses = List.of();

  private TestPods(Tools tools, NetworkNamespace client, NetworkNamespace server) {
    this.tools = tools;
    this.client = client;
    this.server = server;
  }

  /** Creates the namespaces without attaching them. */
  static TestPods create(Tools tools) throws IOException {
    var client = NetworkNamespace.create();
    try {
      return new TestPods(tools, client, NetworkNamespace.create());
    } catch (IOException failed) {
      client.close();
      throw failed;
    }
  }

  NetworkNamespace client() {
    return client;
  }

  NetworkNamespace server() {
    return server;
  }

  /** Returns one entry for each IP family. */
  List<TestAddresses> addresses() {
    return addresses;
  }

  boolean areReserved(Path store) throws IOException {
    for (var each : addresses) {
      if (!each.areReserved(store)) {
        return false;
      }
    }
    return true;
  }

  /** Replaces an earlier attachment, also one of an earlier agent. Creates the bridge if no pod has done so yet. */
  void attach(PodBridge bridge, Path store, RandomGenerator random) throws IOException, InterruptedException {
    var reserved = new ArrayList<TestAddresses>();
    for (var subnet : bridge.subnets()) {
      reserved.add(TestAddresses.reserve(store, subnet));
    }
    addresses = List.copyOf(reserved);
    var mac = new byte[5];
    random.nextBytes(mac);
    // Without an address of its own, a bridge uses one of its ports' and changes it when pods come and go.
    runIgnoringErrors("link del %s\nlink del %s\nlink add %s address 02:%s type bridge\n"
        .formatted(CLIENT_PORT, SERVER_PORT, bridge.device(), HexFormat.ofDelimiter(":").formatHex(mac)));
    var script = new StringBuilder(
        port(bridge, CLIENT_PORT, client, CLIENT_MAC) + port(bridge, SERVER_PORT, server, SERVER_MAC));
    for (var each : addresses) {
      script.append("addr replace ").append(address(each, each.gateway(), bridge.device()));
    }
    script.append("link set ").append(bridge.device()).append(" up\n");
    for (var each : addresses) {
      // A new bridge cannot look for an IPv6 neighbour until it has verified its link-local address, after a second.
      script.append("neigh replace %s lladdr %s dev %s nud stale\n"
          .formatted(IpSyntax.text(each.server()), SERVER_MAC, bridge.device()));
    }
    tools.runWithInput(script.toString(), "ip", "-batch", "-");
    configure(client, TestAddresses::client);
    configure(server, TestAddresses::server);
    writeRules();
  }

  private static String port(PodBridge bridge, String name, NetworkNamespace namespace, String mac) {
    return """
        link add %1$s mtu %2$d type veth peer name eth0 mtu %2$d address %3$s netns %4$s
        link set %1$s master %5$s up
        """.formatted(name, bridge.mtu(), mac, namespace.path(), bridge.device());
  }

  private static String address(TestAddresses network, InetAddress address, String device) {
    return "%s/%d dev %s %s\n".formatted(IpSyntax.text(address), network.subnet().bits(), device,
        network.family() == Family.IPV4 ? "broadcast +" : "nodad");
  }

  private void configure(NetworkNamespace namespace, Function<TestAddresses, InetAddress> own)
      throws IOException, InterruptedException {
    var script = new StringBuilder("link set eth0 up\n");
    for (var each : addresses) {
      script.append("addr add ").append(address(each, own.apply(each), "eth0"))
          .append("route add default via ").append(IpSyntax.text(each.gateway())).append('\n');
    }
    tools.runWithInput(script.toString(), "nsenter", "--net=" + namespace.path(), "ip", "-batch", "-");
  }

  /** Writes or restores the {@link TestRules}; reloading a firewall deletes all tables. */
  void writeRules() throws IOException, InterruptedException {
    var script = new StringBuilder();
    for (var each : addresses) {
      script.append(TestRules.of(each));
    }
    tools.runWithInput(script.toString(), "nft", "-f", "-");
  }

  /** Runs commands that fail if there is nothing to do, and ignores their errors. */
  private void runIgnoringErrors(String script) throws InterruptedException {
    try {
      tools.runBatch("ip", script.lines().toList());
    } catch (ToolFailure expected) {
      LOG.debug("Ignoring errors for self-test devices that already exist or are already gone: {}",
          expected.getMessage());
    }
  }

  /** Closes the namespaces, which removes their bridge ports. The addresses stay reserved for the next agent. */
  @Override
  public void close() {
    client.close();
    server.close();
  }
}
