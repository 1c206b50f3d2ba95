package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.api.etcd.local.LocalMembers;
import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.storage.local.StoreServers;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands the store's leadership and this server's Leases to another server when its Node announces a shutdown. systemd
 * stops the server only after the pods, and the power may not last that long. Only the informer's thread calls it.
 */
final class ShutdownHandover {
  private static final Logger LOG = LoggerFactory.getLogger(ShutdownHandover.class);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(2);

  private final LocalMembers members;
  private final StoreServers servers;
  private final Lister<Node> nodes;
  private List<Long> successors = List.of();

  ShutdownHandover(LocalMembers members, StoreServers servers, Lister<Node> nodes) {
    this.members = members;
    this.servers = servers;
    this.nodes = nodes;
  }

  void nodeChanged(Optional<Node> before, Optional<Node> after) {
    // A Node that is first seen in that state still has the report from before the boot.
    boolean announces = before.filter(node -> !Machines.isShuttingDown(node)).isPresent()
        && after.filter(node -> Machines.isShuttingDown(node) && Machines.isServer(node)).isPresent();
    if (!announces && successors.isEmpty()) {
      return;
    }
    var all = members.listLocally().exceptionally(_ -> List.of()).join();
    if (successors.isEmpty() && all.stream().noneMatch(
        member -> member.id() == members.selfId() && ServerPeers.runsOn(member, after.orElseThrow()))) {
      return;
    }
    successors = successors(members.selfId(), all, nodes.all());
    if (members.leads()) {
      successors.stream().filter(members::isConnected).findFirst().ifPresent(this::transferTo);
    }
    servers.yieldLeasesTo(successors);
  }

  /** Returns the voters with a Ready server Node, so never a witness; none unless this machine is shutting down. */
  static List<Long> successors(long self, List<LocalMember> members, Collection<Node> nodes) {
    boolean leaves =
        members.stream().anyMatch(member -> member.id() == self && hasNode(member, nodes, Machines::isShuttingDown));
    return members.stream().filter(member -> leaves && member.id() != self && !member.learner()
        && hasNode(member, nodes, node -> node.status().isTrue("Ready"))).map(LocalMember::id).toList();
  }

  private static boolean hasNode(LocalMember member, Collection<Node> nodes, Predicate<Node> state) {
    return nodes.stream().anyMatch(
        node -> Machines.isServer(node) && state.test(node) && ServerPeers.runsOn(member, node));
  }

  /** Waits, because a Lease whose release is lost in the transfer would have to expire. */
  private void transferTo(long id) {
    LOG.info("The machine is shutting down; transferring the store's leadership to member {}", Long.toHexString(id));
    members.transferLeadership(id, TRANSFER_TIMEOUT).exceptionally(failed -> {
      LOG.info("Failed to transfer the store's leadership; will retry when the server stops: {}", Causes.of(failed));
      return null;
    }).join();
  }
}
