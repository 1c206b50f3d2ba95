package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.interfaces.XECPrivateKey;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the encrypted tunnel to all other nodes. The private key is stored only in the device, so it survives a
 * restart of the agent, and each boot has a new one. The public key is an annotation of the node. Only the worker of
 * {@link PodNetwork} uses it.
 */
final class WireGuard {
  static final String DEVICE = "keelson-wg";
  /** Differs from WireGuard's usual port, which a VPN on the machine may use. */
  static final int PORT = 8473;
  /** Where wireguard-go creates its control socket. It leaves the directory behind when it exits. */
  static final Path SOCKETS = Path.of("/run/wireguard");
  static final String PUBLIC_KEY = "keelson.dev/wireguard-public-key";

  private static final Logger LOG = LoggerFactory.getLogger(WireGuard.class);
  /** 32 bytes in Base64. Nodes write their annotations themselves, and one invalid key would fail all peers. */
  private static final Pattern KEY = Pattern.compile("(?!A{43})[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=");
  /** The overhead of WireGuard, UDP and IPv6 headers. With IPv4, this leaves room for the PPPoE of a router. */
  private static final int HEADER_BYTES = 80;
  private static final int ETHERNET_MTU = 1_500;
  /** Routers commonly forget an idle UDP flow after 30 seconds. */
  private static final int KEEPALIVE_SECONDS = 25;

  private final Tools tools;
  private final ApiClient client;
  private final InstantSource clock;
  private final WireGuardEndpoints endpoints = new WireGuardEndpoints();

  WireGuard(Tools tools, ApiClient client, InstantSource clock) {
    this.tools = tools;
    this.client = client;
    this.clock = clock;
  }

  static String publicKey(Node node) {
    return node.annotation(PUBLIC_KEY);
  }

  static int mtu(Topology topology) {
    return topology.capMtu(
        topology.underlays().stream().mapToInt(Underlay::mtu).min().orElse(ETHERNET_MTU) - HEADER_BYTES);
  }

  /** Creates and configures the device. Returns, by node name, why a node is not a peer. */
  Map<String, String> apply(Topology topology, Collection<Node> nodes) throws ToolFailure, InterruptedException {
    try {
      boolean isConfigured = topology.link(DEVICE).filter(link -> link.path("mtu").asInt() == mtu(topology)
          && link.path("flags").valueStream().anyMatch(flag -> flag.asText().equals("UP"))).isPresent();
      if (topology.link(DEVICE).isEmpty()) {
        create();
      }
      var dump = tools.run("wg", "show", DEVICE, "dump");
      var stored = dump.split("\t", 2)[0];
      var causes = new HashMap<String, String>();
      var configuration = "[Interface]\nPrivateKey = " + (KEY.matcher(stored).matches() ? stored : newKey())
          + "\nListenPort = " + PORT + "\n" + peers(topology, nodes, dump, causes);
      tools.runWithInput(configuration, "wg", "syncconf", DEVICE, "/dev/stdin");
      if (!isConfigured) {
        tools.runWithInput(topology.self().podNetworks().stream()
            .map(network -> "addr replace " + Tunnel.ownAddress(network) + (Peer.isIpv6(network) ? "/128 nodad" : "/32")
                + " dev " + DEVICE + "\n").collect(Collectors.joining())
            + "link set " + DEVICE + " mtu " + mtu(topology) + " up\n", "ip", "-batch", "-");
      }
      return causes;
    } catch (ToolFailure failed) {
      throw new ToolFailure("--pod-network=wireguard needs the package wireguard-tools, the kernel module wireguard or"
          + " the program wireguard-go, and UDP port " + PORT + ": " + failed.getMessage(), failed);
    }
  }

  private void create() throws ToolFailure, InterruptedException {
    tools.run("wg", "--version");
    try {
      tools.run("ip", "link", "add", DEVICE, "type", "wireguard");
    } catch (ToolFailure unsupported) {
      // With LOG_LEVEL, the daemon would keep the output open. It exits when its device is deleted.
      tools.run("env", "-u", "LOG_LEVEL", "wireguard-go", DEVICE);
      LOG.warn("Using wireguard-go, which is slower than the kernel's WireGuard: {}", unsupported.getMessage());
    }
  }

  private static String newKey() {
    try {
      var key = (XECPrivateKey) KeyPairGenerator.getInstance("X25519").generateKeyPair().getPrivate();
      return Base64.getEncoder().encodeToString(key.getScalar().orElseThrow());
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("every JDK has X25519", missing);
    }
  }

  /** Returns the {@code [Peer]} sections. If two nodes publish the same key, the older one keeps it. */
  private String peers(Topology topology, Collection<Node> nodes, String dump, Map<String, String> causes) {
    var others = topology.others().stream().collect(Collectors.toMap(Peer::name, peer -> peer));
    var keys = new HashSet<String>();
    var ownExternal = nodes.stream().filter(node -> node.name().equals(topology.self().name()))
        .flatMap(node -> external(node).stream()).toList();
    var accepted = new HashMap<String, Peer>();
    var candidates = new HashMap<String, List<String>>();
    for (var node : nodes.stream().sorted(Comparator.comparing(
        (Node each) -> each.metadata().creationTimestampText())).toList()) {
      var key = publicKey(node);
      boolean unique = keys.add(key);
      var peer = others.get(node.name());
      if (peer == null || peer.podNetworks().isEmpty()) {
        continue;
      }
      if (!KEY.matcher(key).matches() || !unique) {
        causes.put(peer.name(), key.isEmpty() ? "it has not published a WireGuard key yet"
            : "its annotation " + PUBLIC_KEY + " is invalid or equals that of an older node");
        continue;
      }
      accepted.put(key, peer);
      candidates.put(key, WireGuardEndpoints.candidates(topology, ownExternal, peer, external(node)));
    }
    // syncconf keeps the endpoint of a peer whose section has none.
    var changes = endpoints.changes(candidates, WireGuardEndpoints.parse(dump), clock.instant());
    var text = new StringBuilder();
    accepted.forEach((key, peer) -> text.append("[Peer]\nPublicKey = ").append(key)
        .append("\nAllowedIPs = ").append(String.join(", ", peer.podNetworks()))
        .append("\nPersistentKeepalive = ").append(KEEPALIVE_SECONDS)
        .append(changes.containsKey(key) ? "\nEndpoint = " + changes.get(key) : "").append('\n'));
    return text.toString();
  }

  private static List<String> external(Node node) {
    return NodeIps.external(node).stream().map(IpSyntax::text).toList();
  }

  /** Annotates the node with the key of its device, after {@link #apply}. */
  void publish(String self, Collection<Node> nodes) throws ToolFailure, InterruptedException {
    var key = tools.run("wg", "show", DEVICE, "public-key").strip();
    if (nodes.stream().anyMatch(node -> node.name().equals(self) && !publicKey(node).equals(key))) {
      var body = Node.empty();
      body.editMetadata().editAnnotations().put(PUBLIC_KEY, key);
      client.patch(Node.TYPE, ObjectKey.of(self), Patch.merge(body));
    }
  }
}
