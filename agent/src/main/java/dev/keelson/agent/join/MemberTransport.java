package dev.keelson.agent.join;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * API access with the node's own certificate, which is renewed before it expires. Requests that are in progress at that
 * moment fail and are retried like after any lost connection.
 */
public final class MemberTransport implements Transport, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MemberTransport.class);

  /** The longest sleep: clocks are set, and machines sleep too. */
  private static final Duration LOOK_PERIOD = Duration.ofHours(1);

  private static final Duration OUTAGE_PAUSE = Duration.ofSeconds(10);

  private final Membership membership;
  private final LearnedServers learned;
  private final InstantSource clock;
  private final Thread keeper;
  private volatile ServerRing servers;

  private MemberTransport(Membership membership, LearnedServers learned, InstantSource clock) throws IOException {
    this.membership = membership;
    this.learned = learned;
    this.clock = clock;
    this.servers = ServerRing.read(membership.kubeconfigs(), learned, "kubelet");
    this.keeper = Thread.ofVirtual().name("papers").unstarted(this::keep);
  }

  /** Of a node that has joined. */
  public static MemberTransport open(Membership membership, LearnedServers learned, InstantSource clock)
      throws IOException {
    var transport = new MemberTransport(membership, learned, clock);
    transport.keeper.start();
    return transport;
  }

  private void keep() {
    try {
      while (true) {
        Thread.sleep(renewIfDue());
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns when to look again. */
  private Duration renewIfDue() throws InterruptedException {
    try {
      var due = membership.renewalDue();
      if (clock.instant().isBefore(due)) {
        return until(due);
      }
      membership.renew(new RestClient(this));
      var old = servers;
      servers = ServerRing.read(membership.kubeconfigs(), learned, "kubelet");
      old.close();
      LOG.info("this node has new credentials");
      return until(membership.renewalDue());
    } catch (IOException | Refusal | Unreachable failed) {
      LOG.warn("this node's credentials are not renewed yet: {}", failed.getMessage());
      boolean outage = failed instanceof Unreachable || (failed instanceof Refusal refusal && refusal.code() >= 500);
      return outage ? OUTAGE_PAUSE : LOOK_PERIOD;
    }
  }

  private Duration until(Instant due) {
    var left = Duration.between(clock.instant(), due);
    return left.compareTo(LOOK_PERIOD) > 0 ? LOOK_PERIOD : left.plusSeconds(1);
  }

  @Override
  public Answer send(Request request) {
    return servers.send(request);
  }

  @Override
  public Flow open(Request request) {
    return servers.open(request);
  }

  @Override
  public void close() {
    keeper.interrupt();
    servers.close();
  }
}
