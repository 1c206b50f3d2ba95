package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.types.core.v1.Protocol;

/**
 * A host port of a container.
 *
 * @param ip {@value #ANY} when the pod names none
 */
public record HostPort(String ip, Protocol protocol, int port) {
  public static final String ANY = "0.0.0.0";

  /** Whether both ports cannot be bound on one node. The wildcard address conflicts with every address. */
  public boolean conflictsWith(HostPort other) {
    return port == other.port && protocol == other.protocol
        && (ip.equals(other.ip) || ip.equals(ANY) || other.ip.equals(ANY));
  }
}
