package dev.keelson.agent.node.join;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.authentication.v1.SelfSubjectReview;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the certificate of the agent's HTTPS port. It is self-signed until the cluster has signed one, which is
 * stored and renewed. An annotation of the Node tells the API servers whether they can verify it. The worker "serving
 * certificate" owns the fields, except that other threads read {@code signed} and write {@code rotatedCas}.
 */
public final class ServingCertificate implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ServingCertificate.class);
  /** The same as for kubelet's self-signed certificate. A new one is created at every start. */
  private static final Duration SELF_SIGNED_LIFETIME = Duration.ofDays(365);
  private static final Duration PERIOD = Duration.ofHours(1);
  private static final Duration PAUSE_MIN = Duration.ofSeconds(5);
  /** The cluster deletes a request that has been pending for longer. */
  private static final Duration APPROVAL_TIMEOUT = Duration.ofDays(1);
  private static final Duration OPTIONAL_APPROVAL_TIMEOUT = Duration.ofMinutes(2);

  private final Settings settings;
  private final ApiClient client;
  private final InstantSource clock;
  private final Worker worker = Workers.SYSTEM.named("serving certificate").dieOnFailure().build(this::maintain);
  private final LongAdder renewalErrors = new LongAdder();
  private volatile Optional<Identity> signed;
  /** The cluster's CAs after a rotation, the one that signs first; empty before. */
  private volatile List<X509Certificate> rotatedCas = List.of();
  private Server presenter = _ -> { };
  private Supplier<List<InetAddress>> optionalAddresses = List::of;
  /** The optional addresses of the last request. If they were not granted, only a renewal requests them again. */
  private List<InetAddress> requested = List.of();

  /** When the agent requests a certificate. */
  public enum Requests { NEVER, AS_NODE_USER, ALWAYS }

  /**
   * What the certificate is for.
   *
   * @param file where the signed certificate and its key are stored
   * @param authorities the cluster's CAs
   */
  public record Settings(
      String nodeName, ServingNames names, Path file, List<X509Certificate> authorities, Requests requests) {}

  /** The server that presents the certificate. */
  @FunctionalInterface
  public interface Server {
    void present(Identity identity) throws IOException;
  }

  /** Reads the stored certificate, unless it has expired or is for other addresses or another cluster. */
  public ServingCertificate(Settings settings, ApiClient client, InstantSource clock) {
    this.settings = settings;
    this.client = client;
    this.clock = clock;
    this.signed = stored().filter(this::isVerifiable);
  }

  private Optional<Identity> stored() {
    try {
      return settings.requests() == Requests.NEVER || !Files.exists(settings.file())
          ? Optional.empty() : Optional.of(Identity.read(settings.file(), settings.file()));
    } catch (IOException damaged) {
      LOG.warn("Failed to read the serving certificate; requesting a new one: {}", damaged.getMessage());
      return Optional.empty();
    }
  }

  private boolean isVerifiable(Identity identity) {
    return serves(identity, settings.names());
  }

  private boolean serves(Identity identity, ServingNames names) {
    var authorities = rotatedCas.isEmpty() ? settings.authorities() : rotatedCas;
    return NodeCredentials.isValidFor(identity, names, authorities, clock.instant());
  }

  /** Requests a certificate of the first of these CAs if necessary, and returns whether no other one is in use. */
  boolean adopt(List<X509Certificate> authorities) {
    if (!authorities.equals(rotatedCas)) {
      rotatedCas = authorities;
      worker.wake();
    }
    return signed.map(this::isFromCurrentCa).orElse(true);
  }

  private boolean isFromCurrentCa(Identity identity) {
    return rotatedCas.isEmpty() || Membership.isSignedByFirst(rotatedCas, identity);
  }

  /** Returns the identity with which the server starts. Call it before {@link #start}. */
  public Identity initial() {
    return signed.orElseGet(this::selfSigned);
  }

  private Identity selfSigned() {
    return NodeCredentials.selfSigned(
        new Issuer(clock, new SecureRandom()), settings.nodeName(), settings.names(), SELF_SIGNED_LIFETIME);
  }

  /** Keeps the certificate current in the background. The node must be registered. */
  public void start(Server server) {
    start(server, List::of);
  }

  /** Starts with further addresses, which are left out if the cluster does not approve them. */
  public void start(Server server, Supplier<List<InetAddress>> optional) {
    presenter = server;
    optionalAddresses = optional;
    worker.start();
  }

  private Next maintain() throws InterruptedException {
    return Next.after(attempt(presenter, optionalAddresses.get()));
  }

  /** Returns the time until the next check. */
  private Duration attempt(Server server, List<InetAddress> optional) throws InterruptedException {
    try {
      update(server, optional);
      return signed.map(identity -> until(Membership.renewalDue(identity.certificate()), PERIOD)).orElse(PERIOD);
    } catch (IOException | Refusal | Unreachable failed) {
      LOG.warn("Failed to update the serving certificate; will retry: {}", failed.getMessage());
      boolean outage = failed instanceof Unreachable || (failed instanceof Refusal refusal && refusal.code() >= 500);
      return outage ? PAUSE_MIN : untilExpiry(PERIOD);
    }
  }

  private void update(Server server, List<InetAddress> optional) throws IOException, InterruptedException {
    if (signed.filter(identity -> !clock.instant().isBefore(expiry(identity))).isPresent()) {
      signed = Optional.empty();
      server.present(selfSigned());
    }
    annotate();
    if (signed.filter(identity -> clock.instant().isBefore(Membership.renewalDue(identity.certificate())))
        .filter(identity -> !clock.instant().isBefore(identity.certificate().getNotBefore().toInstant()))
        .filter(identity -> optional.equals(requested) || serves(identity, names(optional)))
        .filter(this::isFromCurrentCa).isEmpty() && mayRequest()) {
      var identity = request(optional);
      requested = optional;
      server.present(identity);
      signed = Optional.of(identity);
      LOG.info("Using a serving certificate signed by the cluster, valid until {}", expiry(identity));
      Files.createDirectories(settings.file().getParent(),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      NodeCredentials.store(identity, settings.file());
      annotate();
    }
  }

  private ServingNames names(List<InetAddress> optional) {
    return settings.names().union(new ServingNames(List.of(), optional));
  }

  private Identity request(List<InetAddress> optional) throws IOException, InterruptedException {
    if (!optional.isEmpty()) {
      try {
        return request(names(optional), OPTIONAL_APPROVAL_TIMEOUT);
      } catch (IOException refused) {
        LOG.warn("Requesting a serving certificate without --node-external-ip: {}", refused.getMessage());
      }
    }
    return request(settings.names(), APPROVAL_TIMEOUT);
  }

  private Identity request(ServingNames names, Duration limit) throws IOException, InterruptedException {
    try {
      return new CertificateRequester(client, clock).requestServingCert(settings.nodeName(), names, untilExpiry(limit));
    } catch (IOException | Refusal | Unreachable failed) {
      renewalErrors.increment();
      throw failed;
    }
  }

  public List<Family> metrics() {
    return List.of(
        Family.gauge("kubelet_certificate_manager_server_ttl_seconds",
            "Time until the serving certificate expires; +Inf while it is self-signed.",
            () -> signed.map(identity -> (double) Duration.between(clock.instant(), expiry(identity)).toSeconds())
                .orElse(Double.POSITIVE_INFINITY)),
        Family.counter("kubelet_server_expiration_renew_errors", "Failed requests for a serving certificate.",
            renewalErrors::doubleValue));
  }

  /** Only the requests of the node's own user are approved automatically. */
  private boolean mayRequest() {
    return switch (settings.requests()) {
      case NEVER -> false;
      case ALWAYS -> true;
      case AS_NODE_USER -> client.create(SelfSubjectReview.TYPE, "", SelfSubjectReview.empty())
          .status().userInfo().username().equals(Names.NODE_PREFIX + settings.nodeName());
    };
  }

  private void annotate() {
    var body = Node.empty();
    var annotations = body.editMetadata().editAnnotations();
    if (signed.filter(this::isVerifiable).isPresent()) {
      annotations.put(NodeCredentials.VERIFIABLE, "true");
    } else {
      annotations.putNull(NodeCredentials.VERIFIABLE);
    }
    client.patch(Node.TYPE, ObjectKey.of(settings.nodeName()), Patch.merge(body));
  }

  private static Instant expiry(Identity identity) {
    return identity.certificate().getNotAfter().toInstant();
  }

  private Duration untilExpiry(Duration limit) {
    return signed.map(identity -> until(expiry(identity), limit)).orElse(limit);
  }

  private Duration until(Instant time, Duration limit) {
    return Collections.max(
        List.of(PAUSE_MIN, Collections.min(List.of(limit, Duration.between(clock.instant(), time)))));
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
