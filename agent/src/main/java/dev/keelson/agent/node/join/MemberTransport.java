package dev.keelson.agent.node.join;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends API requests with the node's client certificate, and renews that before it expires. Requests that are in
 * progress at that moment fail and are retried like after any lost connection. The worker "certificate renewal" renews
 * it, under the same lock as {@link #adopt}; requests are for any thread.
 */
public final class MemberTransport implements Transport, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MemberTransport.class);

  /** The worker reads the clock this often, because the clock may be changed or the machine suspended. */
  private static final Duration CHECK_PERIOD = Duration.ofMinutes(1);
  /** How often the files are read, and a refused renewal is tried again. */
  private static final Duration RETRY_PERIOD = Duration.ofHours(1);

  private static final Duration OUTAGE_PAUSE = Duration.ofSeconds(10);

  private final Membership membership;
  private final LearnedServers learned;
  private final InstantSource clock;
  private final Consumer<String> expired;
  private final Worker worker = Workers.SYSTEM.named("certificate renewal").build(this::maintain);
  private final LongAdder renewalErrors = new LongAdder();
  private volatile ServerRing servers;

  // Only the worker uses these. They describe the pause before its next check of the certificate.
  private Instant pauseStart = Instant.EPOCH;
  private Instant pauseEnd = Instant.EPOCH;
  private Duration pauseLeft = Duration.ZERO;

  private MemberTransport(Membership membership, LearnedServers learned, InstantSource clock, Consumer<String> expired)
      throws IOException {
    this.membership = membership;
    this.learned = learned;
    this.clock = clock;
    this.expired = expired;
    this.servers = ServerRing.read(membership.kubeconfigs(), learned, "kubelet");
  }

  /**
   * Opens the transport of a node that has joined.
   *
   * @param expired is called once, with a message, if the certificate expires: only a new join helps then
   */
  public static MemberTransport open(Membership membership, LearnedServers learned, InstantSource clock,
      Consumer<String> expired) throws IOException {
    var transport = new MemberTransport(membership, learned, clock, expired);
    transport.worker.start();
    return transport;
  }

  /** A pause ends early when the clock is set back, or jumps forward as it does when the machine resumes. */
  private Next maintain() throws InterruptedException {
    var now = clock.instant();
    if (!pauseLeft.isPositive() || now.isBefore(pauseStart) || !now.isBefore(pauseEnd)) {
      var problem = problem();
      if (problem.isPresent()) {
        expired.accept(problem.get() + Joining.REMEDY);
        return Next.done();
      }
      pauseLeft = renewIfDue();
      pauseStart = clock.instant();
      pauseEnd = pauseStart.plus(pauseLeft);
    }
    var step = Collections.min(List.of(pauseLeft, CHECK_PERIOD));
    pauseLeft = pauseLeft.minus(step);
    return Next.after(step);
  }

  private Optional<String> problem() {
    try {
      return membership.kubeconfigs().isEmpty() ? Optional.empty() : membership.problem().or(this::rejection);
    } catch (IOException unreadable) {
      return Optional.empty(); // The renewal logs it; the credentials in memory still work.
    }
  }

  /** Asks a server about a certificate that is not valid yet, because this machine's clock may be the wrong one. */
  private Optional<String> rejection() {
    try {
      return membership.isNotYetValid() && send(new Request("GET", "/api", "", new byte[0])).status() == 401
          ? Optional.of("this node's certificate is not valid yet, because it was issued with a wrong clock")
          : Optional.empty();
    } catch (IOException | Refusal | Unreachable undecided) {
      return Optional.empty();
    }
  }

  /** Returns the time until the next check. */
  private synchronized Duration renewIfDue() throws InterruptedException {
    try {
      var due = membership.renewalDue();
      if (clock.instant().isBefore(due)) {
        return membership.isNotYetValid() ? CHECK_PERIOD : until(due);
      }
      membership.renew(new RestClient(this));
      reconnect();
      LOG.info("Renewed this node's client certificate");
      return until(membership.renewalDue());
    } catch (IOException | Refusal | Unreachable failed) {
      renewalErrors.increment();
      LOG.warn("Failed to renew this node's client certificate; will retry: {}", failed.getMessage());
      boolean outage = failed instanceof Unreachable || (failed instanceof Refusal refusal && refusal.code() >= 500);
      return outage ? OUTAGE_PAUSE : RETRY_PERIOD;
    }
  }

  /** Uses the cluster's rotated CAs from now on. */
  synchronized void adopt(List<X509Certificate> authorities) throws IOException, InterruptedException {
    if (membership.adopt(authorities, new RestClient(this))) {
      reconnect();
    }
  }

  private void reconnect() throws IOException {
    var old = servers;
    servers = ServerRing.read(membership.kubeconfigs(), learned, "kubelet");
    old.close();
  }

  private Duration until(Instant due) {
    var left = Duration.between(clock.instant(), due);
    return left.compareTo(RETRY_PERIOD) > 0 ? RETRY_PERIOD : left.plusSeconds(1);
  }

  public List<Family> metrics() {
    return List.of(
        Family.gauge("kubelet_certificate_manager_client_ttl_seconds",
            "Time until the client certificate expires; +Inf if it cannot be read.", this::secondsLeft),
        Family.counter("kubelet_certificate_manager_client_expiration_renew_errors",
            "Failed renewals of the client certificate.", renewalErrors::doubleValue));
  }

  private double secondsLeft() {
    try {
      return (double) Duration.between(clock.instant(), membership.expiry()).toSeconds();
    } catch (IOException unreadable) {
      return Double.POSITIVE_INFINITY; // The renewal logs it, and counts an error.
    }
  }

  @Override
  public Response send(Request request) {
    return servers.send(request);
  }

  @Override
  public StreamingResponse open(Request request) {
    return servers.open(request);
  }

  @Override
  public void close() {
    worker.cancel();
    servers.close();
  }
}
