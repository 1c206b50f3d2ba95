package dev.keelson.raft;

import dev.keelson.store.command.Applier;
import java.util.Optional;

/**
 * The objects that a replica works with.
 *
 * @param applier receives committed entries; the replica is its only caller
 * @param queries handles queries while this member leads
 * @param pages the HTTP pages of the peer port
 * @param tls TLS for the peer port, and for connections to members whose URLs begin with https
 */
public record ReplicaDependencies(Applier applier, LeaderQueries queries, LeadershipListener listener,
    FaultHandler faults, PeerHttpHandler pages, Optional<PeerTls> tls) {
  /** See {@link FaultHandler#once}. */
  public ReplicaDependencies withFirstFaultOnly() {
    return new ReplicaDependencies(applier, queries, listener, faults.once(), pages, tls);
  }
}
