package dev.keelson.orchestrator.client.join;

import java.util.Collection;
import java.util.Optional;

/** The groups that say what a join token is for. They reach the approver with each certificate request. */
public final class TokenGroups {
  private static final String NODE = "system:bootstrappers:keelson:node:";
  private static final String DERIVED = "system:bootstrappers:keelson:server-token:";

  private TokenGroups() {}

  /** The group of a token that adds or replaces only this node. Such groups cannot have dots, nor names colons. */
  public static String ofNode(String node) {
    return NODE + node.replace('.', ':');
  }

  /** The node for which a token with these groups was made; empty if it is for any. */
  public static Optional<String> node(Collection<String> groups) {
    return groups.stream().filter(group -> group.startsWith(NODE)).findFirst()
        .map(group -> group.substring(NODE.length()).replace(':', '.'));
  }

  /** The group of the expiring tokens that were derived from the server token with this id. */
  public static String derivedFrom(String id) {
    return DERIVED + id;
  }
}
