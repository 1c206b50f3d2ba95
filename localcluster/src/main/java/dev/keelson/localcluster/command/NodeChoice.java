package dev.keelson.localcluster.command;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.localcluster.LocalCluster.Node;

/** Resolves the NODE of a command line. */
final class NodeChoice {
  private NodeChoice() {}

  /** {@code word} is a node's name, its number, or the name of its member. */
  static Node of(LocalCluster cluster, String word, String furtherRemedy) {
    if (!cluster.hasContainers()) {
      throw new UserError("hollow nodes have neither a shell nor an address: run \"sudo keelson up --hollow=0\" for"
          + " real ones");
    }
    var nodes = cluster.nodes();
    return nodes.stream()
        .filter(node -> node.name().equals(word) || node.name().equals("node" + word) || node.member().equals(word))
        .findFirst().orElseThrow(() -> new UserError("there is no node \"" + word + "\": name one of "
            + String.join(", ", nodes.stream().map(Node::name).toList()) + furtherRemedy));
  }
}
