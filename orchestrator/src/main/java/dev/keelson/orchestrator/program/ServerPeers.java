package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.api.etcd.local.LocalMembers;
import dev.keelson.orchestrator.client.election.ServerHealth;
import dev.keelson.orchestrator.client.liveness.KernelProbe;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.controller.machine.Peers;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.local.StoreServers;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reaches other machines through this server's sockets, its client for agents, and its member of the store. */
record ServerPeers(ApiServer server, LocalMembers members, StoreServers servers) implements Peers {
  private static final Logger LOG = LoggerFactory.getLogger(ServerPeers.class);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);

  @Override
  public void watch(InetSocketAddress address, Duration limit, Consumer<Reachability> result) {
    KernelProbe.DEFAULT.watch(address, limit, result);
  }

  @Override
  public Reachability requestProbe(String peer, String node) {
    try {
      var body = server.readFromAgent(peer, "/" + Machines.REACHABILITY_PATH + "/" + node, REQUEST_TIMEOUT);
      var text = new String(body, StandardCharsets.UTF_8);
      return Stream.of(Reachability.values()).filter(each -> each.name().equals(text)).findAny()
          .orElse(Reachability.UNKNOWN);
    } catch (IOException | Refusal failed) {
      LOG.debug("Failed to ask node {} to probe node {}: {}", peer, node, failed.getMessage());
      return Reachability.UNKNOWN;
    }
  }

  @Override
  public boolean isMemberDown(Node node) {
    return members.listLocally().exceptionally(_ -> List.of()).join().stream()
        .filter(member -> servers.stateOf(Long.toHexString(member.id())) == ServerHealth.State.DOWN)
        .anyMatch(member -> runsOn(member, node));
  }

  static boolean runsOn(LocalMember member, Node node) {
    return member.name().equals(node.name()) || member.peerUrls().stream()
        .anyMatch(url -> Machines.isHostOf(node, url));
  }

  @Override
  public boolean isThisMachine(InetAddress address) {
    try {
      return NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException failed) {
      LOG.warn("Failed to list the network interfaces; {} gets no fast failover: {}", address, failed.getMessage());
      return true;
    }
  }
}
