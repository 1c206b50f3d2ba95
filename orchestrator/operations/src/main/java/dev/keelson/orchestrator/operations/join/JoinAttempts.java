package dev.keelson.orchestrator.operations.join;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.join.ClusterDiscovery;
import dev.keelson.orchestrator.client.join.DiscoveredCluster;
import dev.keelson.orchestrator.client.join.JoinSession;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.ServerJoinClient;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks a cluster to add this server, until it accepts, refuses or times out. Only the starting thread uses it. */
final class JoinAttempts {
  private static final Logger LOG = LoggerFactory.getLogger(JoinAttempts.class);

  /** The first server may have been started at the same time. */
  private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(15);

  /** Another learner may have gigabytes to receive. */
  private static final Duration QUEUE_TIMEOUT = Duration.ofMinutes(15);

  /** Enough for an election, or for a server to restart. */
  private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(45);

  private static final Wait RETRIES = Wait.forever().every(Duration.ofMillis(250));

  private final JoinTicket ticket;
  private final InstantSource clock;
  private final Instant started;
  private Instant lastHealthy;
  private String lastReason = "";

  JoinAttempts(JoinTicket ticket, InstantSource clock) {
    this.ticket = ticket;
    this.clock = clock;
    this.started = clock.instant();
    this.lastHealthy = started;
  }

  /** Throws {@link UserError} with the cluster's reason. */
  JoinGrant run(JoinRequest request) throws InterruptedException {
    return RETRIES.untilPresent(() -> connect(request)).orElseThrow();
  }

  private Optional<JoinGrant> connect(JoinRequest request) throws InterruptedException {
    var cluster = ClusterDiscovery.verify(ticket, clock, DISCOVERY_TIMEOUT);
    var client = new ServerJoinClient(cluster, new SecureRandom());
    try (var transport = cluster.connect()) {
      return RETRIES.untilPresent(() -> sendRequest(cluster, client, new RestClient(transport), request));
    } catch (Unreachable lost) {
      logOrTimeOut("the connection to " + cluster.server() + " was lost: check that server, and try again", false);
      return Optional.empty();
    }
  }

  private Optional<JoinGrant> sendRequest(
      DiscoveredCluster cluster, ServerJoinClient client, RestClient api, JoinRequest request) {
    try {
      var response = client.exchange(api, JoinSession.MEMBER_PATH, Records.encode(request));
      return Optional.of(Records.decode(response, JoinGrant.class).orElseThrow(() -> new UserError("the response of "
          + cluster.server() + " is malformed: use the same version of keelson on all servers")));
    } catch (Refusal refused) {
      boolean isQueued = refused.reason() == Reason.TOO_MANY_REQUESTS;
      if (!isQueued && refused.code() < Reason.INTERNAL_ERROR.code()) {
        throw new UserError(explain(refused), refused);
      }
      logOrTimeOut(explain(refused), isQueued);
      return Optional.empty();
    }
  }

  private String explain(Refusal refused) {
    if (refused.reason() == Reason.UNAUTHORIZED) {
      return "the token " + ticket.token().id() + (ticket.token().isDerived() ? " has expired" : " has been replaced")
          + ": run \"keelson token --as=server\" on a server";
    }
    return !refused.text().startsWith("etcdserver: ") ? refused.text() : "the cluster cannot add a member now ("
        + refused.text() + "): check it with \"keelson status\" on a server, and try again";
  }

  /** Logs a new reason, or throws it if this server has waited for too long. */
  private void logOrTimeOut(String reason, boolean isQueued) {
    var now = clock.instant();
    if (isQueued) {
      lastHealthy = now;
    }
    if (now.isAfter(started.plus(QUEUE_TIMEOUT)) || now.isAfter(lastHealthy.plus(FAILURE_TIMEOUT))) {
      throw new UserError(reason);
    }
    if (!reason.equals(lastReason)) {
      LOG.atInfo().addKeyValue("reason", reason).log("Waiting to join");
      lastReason = reason;
    }
  }
}
