package dev.keelson.orchestrator.controller.certificate;

import dev.keelson.orchestrator.client.join.ReservedNames;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.client.join.TokenGroups;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.List;
import java.util.Optional;

/** Decides which node a join token may become. That node's certificate gives access to the Secrets of its pods. */
final class JoinRules {
  private JoinRules() {}

  /**
   * Returns why the token may not have this name; empty if it may.
   *
   * @param existing the Node with that name
   * @param reserved empty if the protection node-names is off
   */
  static Optional<String> rejectionReason(String user, List<String> groups, String name, Optional<Node> existing,
      Optional<ReservedNames> reserved) {
    var madeFor = TokenGroups.node(groups);
    if (madeFor.filter(other -> !other.equals(name)).isPresent()) {
      return Optional.of("the token was made for the node \"" + madeFor.get() + "\". Give that name with --node-name,"
          + " or get another token with: keelson token");
    }
    if (existing.filter(JoinRules::isReady).isPresent()) {
      return Optional.of("a node named \"" + name + "\" already exists and is Ready. Choose another name with"
          + " --node-name. To replace that node, stop it and wait until it is NotReady, or run: kubectl delete node "
          + name);
    }
    if (reserved.isEmpty() || madeFor.isPresent()
        || (reserved.get().isServerToken(user, groups) && reserved.get().servers().contains(name))) {
      return Optional.empty();
    }
    var remedy =
        " Choose another name with --node-name, or get a token for this one with: keelson token --node=" + name;
    return reserved.get().hasHost(name) ? Optional.of("\"" + name + "\" is a name of a server or of the API." + remedy)
        : existing.map(_ -> "a node named \"" + name + "\" already exists." + remedy);
  }

  /** Ignores a Ready condition restored from a backup, until the node's agent reports again. */
  private static boolean isReady(Node node) {
    return !RestoreNotice.isUnclaimed(node) && node.status().isTrue("Ready");
  }
}
