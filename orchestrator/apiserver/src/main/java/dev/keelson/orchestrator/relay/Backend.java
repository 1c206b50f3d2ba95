package dev.keelson.orchestrator.relay;

import dev.keelson.serving.http.client.Sockets;

/**
 * The destination of a forwarded request: host, port and role.
 *
 * @param verifiable whether it is an agent that has announced a certificate of the cluster's CA
 * @param node the name of an agent's node; empty for other backends
 */
public record Backend(Role role, boolean secure, String host, int port, boolean verifiable, String node) {
  public Backend(Role role, boolean secure, String host, int port) {
    this(role, secure, host, port, false, "");
  }

  /** The role of a backend decides which addresses it may have, and whether it gets the caller's name. */
  public enum Role {
    /** A node's agent, for requests that this server builds. */
    AGENT,

    /** A node's agent, for requests with a path that the user chooses. */
    PROXIED_AGENT,

    /** A process in a pod. It never gets this server's credentials, which allow more than a user's. */
    POD
  }

  /** Returns {@code host:port}, as in a URL. */
  String authority() {
    return Sockets.authority(host, port);
  }
}
