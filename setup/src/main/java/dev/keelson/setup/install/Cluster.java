package dev.keelson.setup.install;

import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.JoinToken;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The API calls that init, join, rejoin and restore make. */
interface Cluster {
  /**
   * A cluster that has accepted a ticket.
   *
   * @param server the URL that answered
   * @param settings the flags that are equal on all its servers
   */
  record Verified(JoinToken token, String server, List<X509Certificate> authorities, Map<String, String> settings) {}

  /** Verifies a ticket. Throws a UserError for a wrong token, a server that does not respond, or a wrong clock. */
  Verified verify(JoinTicket ticket) throws InterruptedException;

  /** A registered Node. It is {@code unclaimed} if no agent has reported for it since the cluster was restored. */
  record KnownNode(String uid, List<String> addresses, boolean unclaimed) {}

  /** The node of that name; empty if there is none, or if the token may not see it. */
  Optional<KnownNode> node(Verified cluster, String name);

  /** The node for which the token was made; empty if it is for any. */
  Optional<String> nodeOfToken(Verified cluster);

  /** Whether the cluster confirms that the member is not, or no longer, one of its own. Needs a server token. */
  boolean lacksMember(Verified cluster, String id);

  /** Updates the member's peer URLs. Throws a UserError if the cluster cannot do that. */
  void updatePeerUrls(Verified cluster, String id, List<String> peerUrls);

  /** The number of members, if this machine's server or one that it knows has a majority. */
  Optional<Integer> sizeIfQuorate(MachineFiles files) throws IOException, InterruptedException;

  /** A server that responds, and has applied writes that this machine's running server has not. */
  Optional<String> serverAhead(MachineFiles files) throws IOException, InterruptedException;

  /** Whether the node's address and this port present that node's certificate from this machine's cluster. */
  boolean servesAsNode(MachineFiles files, Identity node, int port) throws IOException;

  /** Whether a server on another machine reports that this machine's member responds. */
  boolean runsMemberElsewhere(MachineFiles files, List<String> own) throws IOException, InterruptedException;

  /** The URLs of the cluster's API servers; none if the token may not see them. */
  List<String> servers(Verified cluster);

  /** Returns why this machine's server is not ready; empty when it is a voting member and serves the API. */
  Optional<String> serverPending(MachineFiles files);

  /** Returns why this machine's witness is not ready; empty when a server reaches it as a voting member. */
  Optional<String> witnessPending(MachineFiles files);

  /** Why an agent could not join through this machine's server with that token; empty if it could. */
  Optional<String> tokenPending(MachineFiles files, JoinToken token);

  /** Returns why the node is not ready; empty when its agent has reported Ready at or after {@code since}. */
  Optional<String> nodePending(MachineFiles files, String name, Instant since);

  /** Why a pod would be refused in the default namespace; empty if it would not. */
  Optional<String> podsPending(MachineFiles files);

  /** When a token expires; empty if this machine's server does not know it. */
  Optional<Instant> expiry(MachineFiles files, JoinToken token) throws IOException;

  /** Registers a new node token, which is valid for {@link JoinInstructions#NODE_TOKEN_LIFETIME}. */
  JoinToken createNodeToken(MachineFiles files, String server) throws IOException, InterruptedException;
}
