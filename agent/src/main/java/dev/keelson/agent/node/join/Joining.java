package dev.keelson.agent.node.join;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.join.ClusterDiscovery;
import dev.keelson.orchestrator.client.join.DiscoveredCluster;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.LockOut;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides what {@code --join} means for a machine that may have joined before. Runs on the agent's starting thread. */
public final class Joining {
  private static final Logger LOG = LoggerFactory.getLogger(Joining.class);

  static final String REMEDY =
      ": run \"keelson rejoin TOKEN@SERVER\", or start the agent with --join=TOKEN@SERVER"
          + " (\"keelson token\" on a server prints the value; add --node=NAME if the Node exists)";

  /** A node must start without its cluster too, so addresses that it already has get less time than new ones. */
  private static final Duration KNOWN_ADDRESS_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration NEW_ADDRESS_TIMEOUT = Duration.ofSeconds(15);

  /** Retries in this process: on a slow machine, the first request of each process times out while classes load. */
  private static final int ATTEMPTS_MAX = 10;
  private static final Duration RETRY = Duration.ofSeconds(2);

  private final Membership membership;
  private final InstantSource clock;
  private final Duration retry;

  /** A server's response to the node's credentials. A failed TLS handshake counts as a rejection. */
  private enum Verdict { ACCEPTED, REJECTED, SILENT }

  private record Response(String server, Verdict verdict) {}

  public Joining(Membership membership, InstantSource clock) {
    this(membership, clock, RETRY);
  }

  Joining(Membership membership, InstantSource clock, Duration retry) {
    this.retry = retry;
    this.membership = membership;
    this.clock = clock;
  }

  /**
   * Makes sure that the node has valid credentials.
   *
   * @return the ticket's addresses that could not be verified; they are tried in this run, but not stored
   * @throws UserError if the node cannot join, or belongs to another cluster than the ticket's
   */
  public List<String> ensureMember(Optional<JoinTicket> ticket) throws IOException, InterruptedException {
    var damage = membership.repair();
    var problem = damage.isPresent() ? damage : membership.problem();
    if (problem.isEmpty()) {
      return ticket.isPresent() ? checkTicket(ticket.get()) : List.of();
    }
    var given = ticket.orElseThrow(() -> new UserError(problem.get() + REMEDY));
    LOG.info("Joining {}, because {}", String.join(", ", given.servers()), problem.get());
    DiscoveredCluster cluster;
    try {
      cluster = ServerWait.discover(given, clock);
    } catch (UserError refused) {
      // The token of the first join has usually expired long before the certificate.
      throw membership.kubeconfigs().isEmpty() ? refused
          : new UserError(problem.get() + ", and " + refused.getMessage() + "; then run \"keelson rejoin TOKEN@SERVER\""
              + " on this machine", refused);
    }
    if (damage.isEmpty() && !membership.kubeconfigs().isEmpty() && isOtherCluster(cluster)) {
      LOG.warn("{} is not the cluster that this node belonged to before; joining it", cluster.server());
    }
    join(given, cluster);
    return List.of();
  }

  private void join(JoinTicket ticket, DiscoveredCluster cluster) throws IOException, InterruptedException {
    for (var attempts = Wait.forever().every(retry).start(); ; attempts.awaitNext()) {
      try {
        membership.join(ticket.servers(), cluster);
        return;
      } catch (Refusal | Unreachable failed) {
        if (failed instanceof Refusal refused && refused.code() < 500 && refused.code() != 429) {
          throw new UserError("the cluster refuses this node's certificate request (" + refused.text()
              + "): get a new token with \"keelson token\" on a server", refused);
        }
        if (attempts.failures() + 1 == ATTEMPTS_MAX) {
          throw new UserError(cluster.server() + " did not process this node's certificate request ("
              + failed.getMessage() + "): check that server, and start the agent again", failed);
        }
        LOG.info("Failed to request this node's certificate; will retry: {}", failed.getMessage());
      }
    }
  }

  private boolean isOtherCluster(DiscoveredCluster cluster) throws IOException {
    return Collections.disjoint(cluster.authorities(), Kubeconfig.authorities(membership.kubeconfigs().getFirst()));
  }

  /** Tries the stored credentials at the ticket's servers. Uses the token only if that fails, so it may be expired. */
  private List<String> checkTicket(JoinTicket ticket) throws IOException, InterruptedException {
    var known = membership.givenServers();
    var added = ticket.servers().stream().filter(server -> !known.contains(server)).toList();
    var limit = added.isEmpty() ? KNOWN_ADDRESS_TIMEOUT : NEW_ADDRESS_TIMEOUT;
    var responses = probeServers(ticket.servers(), limit);
    if (responses.stream().anyMatch(response -> response.verdict() == Verdict.ACCEPTED)) {
      if (!known.equals(ticket.servers())) {
        LOG.info("Using the addresses of --join from now on: {}", String.join(", ", ticket.servers()));
        membership.useServers(ticket.servers());
      }
      return List.of();
    }
    var refusing = responses.stream().filter(each -> each.verdict() != Verdict.SILENT).map(Response::server).toList();
    if (refusing.isEmpty()) {
      // No warning: this is usual at a boot, and the heartbeats report an outage that lasts.
      LOG.info("Could not check the servers in --join ({}): {}; will try these and all known servers",
          String.join(", ", ticket.servers()), responses.size() < ticket.servers().size()
              ? "timed out after " + limit.toSeconds() + " s" : "none is reachable and ready yet");
      return added;
    }
    return joinAgain(ticket, refusing) ? List.of() : added;
  }

  /** Returns false if the token is of no use at the servers that refuse the node's credentials. */
  private boolean joinAgain(JoinTicket ticket, List<String> refusing) throws IOException, InterruptedException {
    DiscoveredCluster cluster;
    try {
      cluster = ClusterDiscovery.verify(new JoinTicket(ticket.token(), refusing), clock, Duration.ZERO);
    } catch (UserError unusable) {
      if (ClusterDiscovery.isUndecided(unusable)) { // a busy server may have closed the first handshake too
        LOG.info("Keeping this node's credentials; could not check the token in --join: {}", unusable.getMessage());
        return false;
      }
      // The machine that the node once joined may serve another cluster by now, while its own cluster lives on.
      LOG.warn("Keeping this node's cluster and credentials; {} accepts neither them nor the token in --join: {}",
          String.join(", ", refusing), unusable.getMessage());
      return false;
    }
    if (isOtherCluster(cluster)) {
      throw new UserError("this node belongs to another cluster than " + cluster.server() + ": to move it there, run"
          + " \"keelson reset\" or delete " + membership.directory() + ", and join again; to stay, remove --join");
    }
    LOG.info("{} does not accept this node's credentials; joining again", cluster.server());
    join(ticket, cluster);
    return true;
  }

  /** Tries the node's credentials at all servers in parallel, until one accepts them. */
  private List<Response> probeServers(List<String> servers, Duration limit) throws IOException, InterruptedException {
    var credentials = Kubeconfig.read(membership.kubeconfigs().getFirst());
    var arriving = new LinkedBlockingQueue<Response>(servers.size());
    var requests = servers.stream().map(server -> Threads.start("join check",
        () -> arriving.add(new Response(server, verdict(credentials.withServer(server)))))).toList();
    var responses = new ArrayList<Response>();
    var end = clock.instant().plus(limit);
    try {
      while (responses.size() < servers.size()
          && (responses.isEmpty() || responses.getLast().verdict() != Verdict.ACCEPTED)) {
        var response = arriving.poll(Duration.between(clock.instant(), end).toMillis(), TimeUnit.MILLISECONDS);
        if (response == null) {
          break;
        }
        responses.add(response);
      }
    } finally {
      requests.forEach(Thread::interrupt);
    }
    return responses;
  }

  /** {@code /api} needs an authenticated user, and no quorum. */
  private static Verdict verdict(Kubeconfig server) {
    try (var transport = new HttpsTransport(server, "kubelet")) {
      var _ = new RestClient(transport).read("/api");
      return Verdict.ACCEPTED;
    } catch (Refusal refused) {
      // A removed machine must not get new credentials just by booting. Its heartbeats report the removal.
      return refused.code() == 401 && !LockOut.isRefusal(refused) ? Verdict.REJECTED : Verdict.SILENT;
    } catch (Unreachable failed) {
      return failed.getCause() instanceof SSLException ? Verdict.REJECTED : Verdict.SILENT;
    }
  }
}
