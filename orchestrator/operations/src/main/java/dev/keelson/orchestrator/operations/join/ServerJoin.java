package dev.keelson.orchestrator.operations.join;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.local.NewMember;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.ClusterDiscovery;
import dev.keelson.orchestrator.client.join.DiscoveredCluster;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.client.join.ServerJoinClient;
import dev.keelson.orchestrator.pki.KeyFingerprints;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins this server to a cluster, on the starting thread. The member's identity is written last: a server that is
 * killed before that joins again, and the cluster replaces its learner; one that is killed later restarts like any
 * member.
 *
 * @param ticket the value of {@code --join}
 */
public record ServerJoin(Optional<JoinTicket> ticket, Settings settings, Path certDir, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(ServerJoin.class);

  /**
   * Joins if there is a ticket and the data directory has no member yet.
   *
   * @param needsPeerKeys whether the member uses the CA in {@code CERT-DIR/etcd}
   * @param sharedFlags the shared flags that the operator has set
   */
  public void joinIfNew(boolean needsPeerKeys, Map<String, String> sharedFlags)
      throws IOException, DirectoryException, InterruptedException {
    if (NewMember.exists(dataDirectory())) {
      if (ticket.isPresent()) {
        requireOwnCluster(ticket.get());
      }
    } else if (ticket.isPresent()) {
      var authorities = KeyFingerprints.read(certDir, KeyFlags.NONE).authorities();
      join(ticket.get(), new JoinRequest(
          settings.member().name(), settings.cluster().peerUrls(), needsPeerKeys, authorities, sharedFlags));
    } else if (JoinedState.read(dataDirectory()).isPresent()) {
      throw new UserError("the server in " + dataDirectory() + " has not finished joining its cluster: start it again"
          + " with --join");
    }
  }

  private void join(JoinTicket given, JoinRequest request)
      throws IOException, DirectoryException, InterruptedException {
    ServerJoinClient.requireServerToken(given.token());
    var cluster = settings.cluster();
    if (cluster.initial().given() || cluster.forced() || cluster.discovery().isPresent()
        || cluster.registry().isPresent()) {
      throw new UserError("--join discovers the members of the cluster: remove --initial-cluster, --discovery,"
          + " --discovery-srv and --force-new-cluster");
    }
    try (var member = NewMember.open(dataDirectory())) {
      LOG.info("Joining the cluster at {} as {} with peer URL {}", given.servers(), request.name(), request.peerUrls());
      var grant = new JoinAttempts(given, clock).run(request);
      new JoinedState(request.name(), request.peerUrls(), grant.tlsNames(), false).write(dataDirectory());
      SharedKeyFiles.install(certDir, grant.keyFiles());
      if (given.token().isDerived()) {
        Files.deleteIfExists(certDir.resolve(JoinToken.SERVER_FILE)); // the permanent one comes from the store
      } else {
        given.token().write(certDir.resolve(JoinToken.SERVER_FILE));
      }
      member.join(grant.clusterId(), grant.memberId(), grant.members());
      LOG.info("Joined as learner {} and received the cluster's keys", Long.toHexString(grant.memberId()));
    }
  }

  /** A member must restart without the servers of its ticket, so only a proven mismatch is an error. */
  private void requireOwnCluster(JoinTicket given) throws IOException, InterruptedException {
    var own = JoinToken.read(certDir.resolve(JoinToken.SERVER_FILE));
    if (own.filter(token -> token.bearer().equals(given.token().bearer())).isPresent()) {
      return;
    }
    DiscoveredCluster named;
    try {
      named = ClusterDiscovery.verify(given, clock, Duration.ZERO);
    } catch (UserError unverified) {
      LOG.warn("Not using --join: {} already holds a member of a cluster; starting that member", dataDirectory());
      return;
    }
    var authorities = KeyFingerprints.read(certDir, KeyFlags.NONE).authorities();
    boolean isForeign = !authorities.isEmpty()
        && Collections.disjoint(authorities, KeyFingerprints.of(named.authorities()));
    if (isForeign) {
      throw new UserError(dataDirectory() + " holds a server of another cluster than the one at " + named.server()
          + ": remove --join to start it, or run \"keelson reset\" or choose an empty --data-dir to join");
    }
  }

  /** Whether this server has joined and may still be a learner. */
  public boolean awaitsPromotion() throws IOException {
    return JoinedState.read(dataDirectory()).filter(state -> !state.promoted()).isPresent();
  }

  public void recordPromotion() throws IOException {
    var state = JoinedState.read(dataDirectory()).orElseThrow();
    new JoinedState(state.name(), state.peerUrls(), state.tlsNames(), true).write(dataDirectory());
    LOG.info("Promoted to a voting member");
  }

  /** The {@code --tls-san} of the server that added this one. */
  public List<String> inheritedTlsNames() throws IOException {
    return JoinedState.read(dataDirectory()).map(JoinedState::tlsNames).orElse(List.of());
  }

  /**
   * Deletes the data of a stopped learner that the cluster has removed, so that it can join again.
   *
   * @return false, and deletes nothing, unless the join is unfinished and can be repeated
   */
  public boolean startOver() throws IOException, DirectoryException {
    if (ticket.isEmpty() || !awaitsPromotion() || !settings.member().logDirectory().isEmpty()) {
      return false;
    }
    LOG.warn("The cluster has removed this learner before it finished joining; joining again");
    NewMember.discard(dataDirectory());
    return true;
  }

  private Path dataDirectory() {
    return settings.member().dataDirectory();
  }
}
