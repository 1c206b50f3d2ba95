package dev.keelson.setup.remove;

import dev.keelson.agent.node.RemovedNodes;
import dev.keelson.base.Spelling;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.join.LockOut;
import dev.keelson.orchestrator.client.join.TokenSecrets;
import dev.keelson.orchestrator.operations.status.ClusterMember;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.setup.status.Servers;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Takes a machine out of its cluster. Each step can be repeated. The member goes last, because the command may be
 * connected to it.
 */
public record Removal(Servers servers, InstantSource clock, Consumer<String> progress) {
  /**
   * Returns whether there was anything left to remove.
   *
   * @param lost whether the machine may be in other hands, so that nothing waits for it
   */
  boolean remove(String name, Duration timeout, boolean force, boolean lost, VolumeRescue.Choice volumes)
      throws IOException, InterruptedException {
    var view = viewWithQuorum(servers, "");
    servers.addServersOf(view);
    var client = servers.client(view.url());
    var nodes = nodes(client);
    var machine = Machine.find(name, nodes, view.members());
    if (lost) { // first, or the token on its disk could take the freed name
      progress.accept("Revoked all node tokens: " + new TokenSecrets(client).revokeNodeTokens());
    }
    if (machine.node().isEmpty() && machine.member().isEmpty()) {
      if (!lost && !new RemovedNodes(client).hasName(name)) {
        throw unknown(name, nodes, view.members());
      }
      lockOut(view, name, "");
      NodeRemoval.deletePodsAndLease(client, name);
      return false;
    }
    machine.checkQuorum(view.members());
    if (machine.node().isPresent() && !lost) {
      var rest = new RestClient(servers.transport(view.url()));
      new VolumeRescue(rest, progress).run(machine.node().get(), volumes);
      new Drain(client, machine.node().get().name(), clock, progress)
          .run(timeout, force, machine.member().filter(member -> !member.responds()).isPresent());
      new ReplicaRescue(rest, progress).run(machine.node().get().name(), timeout, force);
    }
    delete(view, machine, name);
    if (machine.member().isPresent()) {
      progress.accept(name + " has held the cluster's keys, with which it still has full control. If the machine is"
          + " lost or stolen, run \"sudo keelson certs rotate-all\".");
    }
    return true;
  }

  /**
   * Removes the machine with this member and this Node, whose pods have stopped. Does nothing for the last server.
   *
   * @param nodeUid empty if the machine is not a node
   */
  public void leave(String memberId, String nodeUid) throws InterruptedException {
    var view = viewWithQuorum(servers, "");
    var member = view.members().stream().filter(each -> each.id().equals(memberId)).findFirst();
    if (member.isEmpty()
        || view.members().stream().allMatch(each -> !each.isVotingServer() || each.id().equals(memberId))) {
      return;
    }
    servers.addServersOf(view);
    var client = servers.client(view.url());
    var machine = new Machine(
        nodes(client).stream().filter(node -> node.uid().equals(nodeUid)).findFirst(), member);
    machine.checkQuorum(view.members());
    delete(view, machine, member.get().name());
  }

  private void delete(ServerView view, Machine machine, String name) throws InterruptedException {
    var client = servers.client(view.url());
    var removed = new RemovedNodes(client);
    machine.member().ifPresent(member -> removed.add(member.id(), name, clock.instant()));
    machine.node().ifPresent(node -> {
      removed.add(node.uid(), node.name(), clock.instant());
      lockOut(view, node.name(), node.uid());
      NodeRemoval.delete(client, node, progress);
    });
    if (machine.member().isPresent()) {
      if (machine.node().isEmpty()) {
        NodeRemoval.deletePodsAndLease(client, name);
      }
      new MemberRemoval(servers, machine.member().get()).run();
      progress.accept("Removed member " + machine.member().get().name());
    }
  }

  /** Runs before the Node is deleted, because a thief could register it again. */
  private void lockOut(ServerView view, String node, String uid) {
    var client = new RestClient(servers.transport(view.url()));
    if (new TokenSecrets(client).revokeTokensOf(node) > 0) {
      progress.accept("Revoked the join tokens that were made for " + node);
    }
    progress.accept(LockOut.request(client, node, uid) ? "Revoked the credentials of node " + node
        : "The certificate of node " + node + " stays valid, because the protection lock-out is off");
  }

  /** The view of a server with a quorum; if possible, not that of the member with this id. */
  static ServerView viewWithQuorum(Servers servers, String avoided) throws InterruptedException {
    var result = servers.queryStatus(view -> view.hasQuorum() && !view.self().equals(avoided));
    var view = result.view().orElseThrow(() -> new UserError("no server responds ("
        + String.join("; ", result.failures()) + "); start the servers first"));
    if (!view.hasQuorum()) {
      var down = view.members().stream().filter(each -> !each.responds()).map(ClusterMember::name).toList();
      throw new UserError(view.quorumProblem() + ", so its members cannot be changed; "
          + (down.isEmpty() || view.isSlow() ? "see \"keelson status\"" : "start " + String.join(", ", down)
              + ", or recover from the lost majority with \"keelson restore\""));
    }
    return view;
  }

  private static List<Node> nodes(ApiClient client) {
    return client.list(Node.TYPE, Selection.ALL, node -> node.editStatus().removeImages());
  }

  private static UserError unknown(String name, List<Node> nodes, List<ClusterMember> members) {
    var names = Stream.concat(nodes.stream().map(Node::name), members.stream().map(ClusterMember::name)).toList();
    return new UserError("the cluster has no node or member \"" + name + "\""
        + Spelling.nearest(name, names).map(meant -> " (did you mean " + meant + "?)").orElse("")
        + "; \"keelson status\" lists them");
  }
}
