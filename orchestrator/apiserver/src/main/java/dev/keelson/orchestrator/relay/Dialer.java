package dev.keelson.orchestrator.relay;

import dev.keelson.base.GoDialer;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.PkiLimits;
import dev.keelson.orchestrator.relay.Backend.Role;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.serving.http.client.DialException;
import dev.keelson.serving.http.client.Sockets;
import dev.keelson.serving.http.tls.KeyStores;
import dev.keelson.serving.http.tls.KnownAuthorities;
import dev.keelson.serving.http.tls.TrustAllCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * Connects to nodes, pods and services if {@link AddressPolicy} allows it. Only the nodes' agents get a client
 * certificate of this server. An agent's certificate is verified if its Node says that the cluster has signed it, and
 * always with {@code --kubelet-certificate-authority}. The same holds inside a node's tunnel. Thread-safe.
 */
public final class Dialer implements Connector {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

  /** How long a direct connection to an agent may take before its tunnel is tried too. */
  private static final Duration HEAD_START = Duration.ofSeconds(1);

  /** The tunnel of a machine that has lost power looks open for up to a minute. */
  private static final Duration TUNNEL_TIMEOUT = Duration.ofSeconds(15);

  /** How often an expiring certificate that the operator has not replaced is checked again. */
  private static final Duration RECHECK_INTERVAL = Duration.ofHours(1);

  private final AddressPolicy addressPolicy;
  private final NodeTunnels tunnels;
  private final Supplier<Optional<Identity>> identities;
  private final InstantSource clock;
  private final List<X509Certificate> authorities;
  private final Supplier<List<X509Certificate>> clusterAuthorities;
  private final SSLContext anonymous;
  private final AtomicReference<Contexts> contexts;

  /** TLS contexts with this server's client certificate, and when that must be renewed. */
  private record Contexts(SSLContext tls, SSLContext verifying, List<X509Certificate> cluster, Instant since,
      Instant until) {}

  /**
   * @param identities creates the client certificate for agents; empty if the CA's key is not available
   * @param authorities the CAs of agents' certificates; empty unless the operator has set them
   * @param clusterAuthorities the CAs that verify agents if {@code authorities} is empty
   */
  public Dialer(Supplier<Optional<Identity>> identities, List<X509Certificate> authorities,
      Supplier<List<X509Certificate>> clusterAuthorities, AddressPolicy addressPolicy, NodeTunnels tunnels,
      InstantSource clock) {
    this.identities = identities;
    this.authorities = List.copyOf(authorities);
    this.clusterAuthorities = clusterAuthorities;
    this.addressPolicy = addressPolicy;
    this.tunnels = tunnels;
    this.clock = clock;
    this.anonymous = tls(Optional.empty(), List.of());
    this.contexts = new AtomicReference<>(newContexts());
  }

  private Contexts newContexts() {
    var now = clock.instant();
    var cluster = clusterAuthorities.get();
    var identity = identities.get();
    var until = identity
        .map(own -> own.certificate().getNotAfter().toInstant().minus(PkiLimits.RENEWAL_BEFORE)).orElse(Instant.MAX);
    var nextCheck = now.plus(RECHECK_INTERVAL);
    return new Contexts(
        tls(identity, authorities), tls(identity, cluster), cluster, now, until.isBefore(nextCheck) ? nextCheck
        : until);
  }

  private SSLContext forAgent(Backend backend) {
    var last = contexts.get();
    var now = clock.instant();
    if (now.isBefore(last.since()) || now.isAfter(last.until()) || !last.cluster().equals(clusterAuthorities.get())) {
      contexts.set(newContexts());
    }
    return backend.verifiable() && authorities.isEmpty() ? contexts.get().verifying() : contexts.get().tls();
  }

  private static SSLContext tls(Optional<Identity> own, List<X509Certificate> authorities) {
    try {
      var tls = SSLContext.getInstance("TLS");
      TrustManager trust = authorities.isEmpty() ? new TrustAllCertificates() : KnownAuthorities.of(authorities);
      tls.init(own.isPresent() ? KeyStores.presenting(own.get().key(), own.get().chain()) : new KeyManager[0],
          new TrustManager[] {trust}, null);
      return tls;
    } catch (GeneralSecurityException | IOException cause) {
      throw new IllegalStateException("failed to set up TLS for connections to nodes", cause);
    }
  }

  @Override
  public BackendConnection open(Backend backend) throws DialException {
    return open(backend, CONNECT_TIMEOUT);
  }

  @Override
  public BackendConnection open(Backend backend, Duration limit) throws DialException {
    try {
      var socket = backend.role() == Role.POD ? direct(backend, anonymous, limit) : toAgent(backend, limit);
      return new BackendConnection(backend, socket);
    } catch (IOException refused) {
      throw new DialException(backend.host(), backend.port(), refused);
    }
  }

  /** Races a direct connection against the tunnel. The direct one needs fewer round trips, so it wins if it works. */
  private Socket toAgent(Backend agent, Duration limit) throws IOException {
    var tls = forAgent(agent);
    var headStart =
        tunnels.isInUse(agent.node()) ? Duration.ZERO : Collections.min(List.of(HEAD_START, limit.dividedBy(2)));
    var winner = new DialRace().run(() -> direct(agent, tls, limit), headStart, () -> tunnels.isOpen(agent.node()),
        () -> tunneled(agent, tls, Collections.min(List.of(TUNNEL_TIMEOUT, limit))));
    tunnels.connected(agent, winner.tunneled());
    return winner.socket();
  }

  private Socket direct(Backend backend, SSLContext tls, Duration limit) throws IOException {
    var address = InetAddress.getByName(backend.host());
    if (!addressPolicy.allows(backend.role(), address, backend.port())) {
      throw Refusals.badRequest("address not allowed");
    }
    var plain = GoDialer.connect(address, backend.port(), limit);
    if (!backend.secure()) {
      return plain;
    }
    var socket = secure(backend, tls, plain, limit);
    if (!backend.node().isEmpty()) {
      var subject = socket.getSession().getPeerPrincipal().getName();
      if (isOtherMachine(subject, backend.node(), tunnels.isOpen(backend.node()))) {
        socket.close();
        throw new IOException("the certificate at this address is for " + subject + ", not for node " + backend.node());
      }
    }
    return socket;
  }

  /**
   * Whether the certificate belongs to another node, since private addresses repeat across sites. A kubelet's
   * certificate may have any subject, but that of an agent with a tunnel names its node.
   */
  static boolean isOtherMachine(String subject, String node, boolean hasTunnel) {
    var parts = List.of(subject.split(",", -1));
    if (parts.contains("CN=" + node) || parts.contains("CN=" + Names.NODE_PREFIX + node)) {
      return false;
    }
    return hasTunnel || parts.stream().anyMatch(part -> part.startsWith("CN=" + Names.NODE_PREFIX));
  }

  private Socket tunneled(Backend agent, SSLContext tls, Duration limit) throws IOException {
    var plain = new TunnelSocket(tunnels.stream(agent.node(), limit), agent.port());
    var handshake = new CompletableFuture<Boolean>();
    var _ = handshake.completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS).thenAccept(inTime -> {
      if (!inTime) {
        plain.close();
      }
    });
    var socket = secure(agent, tls, plain, limit);
    if (!handshake.complete(true)) {
      throw new SocketTimeoutException("the TLS handshake in the tunnel timed out");
    }
    return socket;
  }

  private SSLSocket secure(Backend backend, SSLContext tls, Socket plain, Duration limit) throws IOException {
    boolean verified = backend.role() != Role.POD && (backend.verifiable() || !authorities.isEmpty());
    return Sockets.startTls(tls, plain, backend.host(), verified, limit);
  }
}
