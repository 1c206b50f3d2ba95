package dev.keelson.orchestrator.relay;

/**
 * The destination of a forwarded request: host, port and role.
 *
 * @param verifiable whether it is an agent that has announced a certificate of the cluster's CA
 */
public record Backend(Role role, boolean secure, String host, int port, boolean verifiable) {
  public Backend(Role role, boolean secure, String host, int port) {
    this(role, secure, host, port, false);
  }

  /** The role of a backend decides which addresses it may have, and whether it gets the caller's name. */
  public enum Role {
    /** The agent of a node, asked for what this server itself has put together. */
    AGENT,

    /** The agent of a node, asked for what a user wants. */
    PROXIED_AGENT,

    /** What runs in a pod. It learns nothing of this server, which may do more than its users. */
    POD
  }

  /** As in a URL. */
  String authority() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
