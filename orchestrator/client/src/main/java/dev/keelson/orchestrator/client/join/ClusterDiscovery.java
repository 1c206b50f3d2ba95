package dev.keelson.orchestrator.client.join;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.https.ServerAddress;
import dev.keelson.orchestrator.pki.DetachedSignature;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.types.clientcmd.v1.Cluster;
import dev.keelson.orchestrator.types.clientcmd.v1.Config;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.value.HumanDuration;
import dev.keelson.serving.http.tls.TrustAllCertificates;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * Verifies a ticket against its servers, and finds the cluster's CA. Anybody may read the CA, and an attacker could
 * answer the request, so it is signed with the token's secret. The secret is only sent to a server that this CA has
 * certified. It runs on the caller's thread.
 */
public final class ClusterDiscovery {
  private static final String PATH = "/api/v1/namespaces/kube-public/configmaps/cluster-info";
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** The first TLS handshake of a process takes many seconds on a slow machine. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration PAUSE = Duration.ofMillis(100);

  /** A ConfigMap has at most 1 MiB. */
  private static final int RESPONSE_BYTES_MAX = 2 << 20;

  /** Certificates are valid from five minutes before they are issued, so a larger difference breaks TLS. */
  private static final Duration CLOCK_DIFFERENCE_MAX = Duration.ofMinutes(5);

  private final JoinTicket ticket;
  private final InstantSource clock;
  private final Duration retryTimeout;
  private Instant deadline;
  private boolean isExtended;

  /** Why one server did not accept the ticket. */
  private static final class Failure extends Exception {
    private static final long serialVersionUID = 1;

    private final Kind kind;

    Failure(Kind kind, String message) {
      super(message);
      this.kind = kind;
    }
  }

  /** The kinds of failure, from the least to the most informative. */
  private enum Kind {
    /** The server did not answer; the message is only the cause. */
    SILENT,
    /** The server cannot check any token yet. */
    NOT_READY,
    /** The token is unknown, perhaps because it is not registered yet. */
    TEMPORARY,
    PERMANENT
  }

  private ClusterDiscovery(JoinTicket ticket, InstantSource clock, Duration retryTimeout) {
    this.ticket = ticket;
    this.clock = clock;
    this.retryTimeout = retryTimeout;
    this.deadline = clock.instant().plus(retryTimeout);
  }

  /**
   * Returns the cluster as the first server that accepts the ticket describes it.
   *
   * @param retryTimeout how long to keep trying while no server answers or the token is not known yet; with zero, each
   *     server is tried once
   * @throws UserError if the secret is wrong, the token is unknown or has expired, no server answers, a server's
   *     certificate is not for its URL, or this machine's clock is far from the server's
   */
  public static DiscoveredCluster verify(JoinTicket ticket, InstantSource clock, Duration retryTimeout)
      throws InterruptedException {
    var discovery = new ClusterDiscovery(ticket, clock, retryTimeout);
    return Wait.forever().every(PAUSE).<DiscoveredCluster, RuntimeException>untilPresent(discovery::tryEachServer)
        .orElseThrow();
  }

  /** Returns empty if another attempt may succeed, and there is time for one. */
  private Optional<DiscoveredCluster> tryEachServer() throws InterruptedException {
    var failures = new ArrayList<Failure>();
    for (var server : ticket.servers()) {
      try {
        return Optional.of(verify(server));
      } catch (Failure failure) {
        failures.add(failure);
      }
    }
    if (!isExtended && failures.stream().anyMatch(failure -> failure.kind == Kind.TEMPORARY)) {
      isExtended = true;
      deadline = clock.instant().plus(retryTimeout); // a slow start must not use up the time for registering the token
    }
    if (failures.stream().anyMatch(failure -> failure.kind == Kind.PERMANENT) || !clock.instant().isBefore(deadline)) {
      throw error(failures);
    }
    return Optional.empty();
  }

  private DiscoveredCluster verify(String server) throws Failure, InterruptedException {
    var address = new ServerAddress(server);
    HttpResponse<String> response;
    try {
      // Fails soon for a dead machine. The HTTP client's limit for connecting would include the TLS handshake.
      address.choose(CONNECT_TIMEOUT);
      response = send(address.client(TrustAllCertificates.context()), HttpRequest.newBuilder(address.uri(PATH)));
    } catch (IOException failed) {
      throw noResponse(server, failed);
    }
    checkClock(server, response);
    var cluster = new DiscoveredCluster(ticket.token(), server, authorities(server, response));
    checkToken(cluster, address);
    return cluster;
  }

  /** Whether an error of {@link #verify} says that no server has answered at all. */
  public static boolean isUnanswered(UserError error) {
    return error.getCause() instanceof Failure failure && failure.kind == Kind.SILENT;
  }

  /** Whether an error of {@link #verify} says nothing about the ticket, because no server could check it. */
  public static boolean isUndecided(UserError error) {
    return isUnanswered(error) || (error.getCause() instanceof Failure failure && failure.kind == Kind.NOT_READY);
  }

  private static UserError error(List<Failure> failures) {
    var clearest = failures.stream().reduce((best, next) -> next.kind.compareTo(best.kind) > 0 ? next : best)
        .orElseThrow();
    return new UserError(clearest.kind != Kind.SILENT ? String.valueOf(clearest.getMessage())
        : "no server answers (" + String.join("; ", failures.stream().map(Failure::getMessage).toList())
            + "): check the address and port, that the server is running, and that no firewall blocks the port",
        clearest);
  }

  /**
   * Returns a lower bound for how far the clock is ahead of a server's; empty if the server sends no date. Needs no
   * token, and does not verify the server.
   */
  public static Optional<Duration> clockAhead(String server, InstantSource clock) throws InterruptedException {
    var address = new ServerAddress(server);
    try {
      address.choose(CONNECT_TIMEOUT);
      var sent = clock.instant();
      var date =
          date(send(address.client(TrustAllCertificates.context()), HttpRequest.newBuilder(address.uri("/version"))));
      var received = clock.instant();
      // The server has read its clock at some time between the two.
      return date.map(serverTime -> serverTime.isBefore(sent) ? Duration.between(serverTime, sent)
          : serverTime.isAfter(received) ? Duration.between(serverTime, received) : Duration.ZERO);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static Optional<Instant> date(HttpResponse<String> response) {
    try {
      return response.headers().firstValue("date")
          .map(text -> ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  private void checkClock(String server, HttpResponse<String> response) throws Failure {
    // A proxy may remove the header; TLS then checks the certificate's validity.
    var ahead = date(response).map(serverTime -> Duration.between(serverTime, clock.instant())).orElse(Duration.ZERO);
    if (ahead.abs().compareTo(CLOCK_DIFFERENCE_MAX) > 0) {
      throw new Failure(Kind.PERMANENT, "this machine's clock is " + HumanDuration.of(ahead.abs())
          + (ahead.isNegative() ? " behind" : " ahead of") + " the clock of " + server
          + ", so certificates would not be valid: set both clocks, for example with \"timedatectl set-ntp true\"");
    }
  }

  private List<X509Certificate> authorities(String server, HttpResponse<String> response) throws Failure {
    int status = response.statusCode();
    if (status == 401) {
      throw new Failure(Kind.PERMANENT, server + " refuses anonymous requests, which joining needs to verify the"
          + " cluster: start that server without --anonymous-auth=false");
    }
    if (status == 403 || status == 404) {
      throw new Failure(Kind.NOT_READY, server + " has not published any join token yet: wait until it has started,"
          + " or run \"" + command() + "\" on a server");
    }
    if (status != 200) {
      throw new Failure(Kind.NOT_READY, server + " answers with HTTP status " + status
          + ": check that it is the API server's URL, and that \"keelson status\" there reports a healthy cluster");
    }
    try {
      var data = ConfigMap.of(new ObjectMapper().readTree(response.body())).data();
      var kubeconfig = data.getOrZero("kubeconfig");
      var signature = data.getOrZero(JoinTokens.signatureField(ticket.token().id()));
      if (signature.isEmpty()) {
        throw unknownToken(server);
      }
      if (!DetachedSignature.isValid(signature, kubeconfig, ticket.token().secret())) {
        throw new Failure(Kind.PERMANENT, "the secret of the token " + ticket.token().id() + " is wrong, or " + server
            + " is not the cluster that issued it: copy the whole token again, or run \"" + command()
            + "\" on a server");
      }
      var clusters = Config.of(new YAMLMapper().readTree(kubeconfig)).clusters();
      var cluster = clusters.isEmpty() ? Cluster.ABSENT : clusters.getFirst().cluster();
      return NodeCredentials.chain(cluster.certificateAuthorityData(), server + PATH);
    } catch (IOException | IllegalArgumentException unreadable) {
      throw new Failure(Kind.PERMANENT, server + " does not answer like a Kubernetes API server with a valid"
          + " cluster-info: check the address and port (default: 6443)");
    }
  }

  /** Tries the token over verified TLS. The signature shows neither expiry nor an invalid server certificate. */
  private void checkToken(DiscoveredCluster cluster, ServerAddress address) throws Failure, InterruptedException {
    var server = cluster.server();
    var request = HttpRequest.newBuilder(address.uri("/version"))
        .header("authorization", "Bearer " + ticket.token().bearer());
    try {
      if (send(address.client(cluster.tls()), request).statusCode() == 401) {
        throw unknownToken(server);
      }
    } catch (SSLException untrusted) {
      if (!isAboutCertificate(untrusted)) { // a busy server may close the connection during the handshake
        throw noResponse(server, untrusted);
      }
      throw new Failure(Kind.PERMANENT, "the certificate of " + server + " is not valid for that URL ("
          + rootCause(untrusted).getMessage() + "): use the address that \"" + command()
          + "\" prints, or start the server with --tls-san=" + URI.create(server).getHost());
    } catch (IOException failed) {
      throw noResponse(server, failed);
    }
  }

  private static boolean isAboutCertificate(Throwable failure) {
    return failure instanceof GeneralSecurityException
        || (failure.getCause() != null && isAboutCertificate(failure.getCause()));
  }

  private Failure unknownToken(String server) {
    return new Failure(Kind.TEMPORARY, "the token " + ticket.token().id() + " has expired or is unknown to " + server
        + ": run \"" + command() + "\" on a server for a new one");
  }

  private String command() {
    return ticket.token().isForServers() ? "keelson token --as=server" : "keelson token";
  }

  private static Failure noResponse(String server, IOException failure) {
    var root = rootCause(failure);
    String cause;
    if (root instanceof UnresolvedAddressException || root instanceof UnknownHostException) {
      cause = "unknown host";
    } else if (failure instanceof SSLException) {
      cause = "TLS handshake failed";
    } else if (failure.getMessage() != null) {
      cause = failure.getMessage();
    } else {
      // The JDK's client drops the message of a failed connection.
      cause = failure instanceof ConnectException ? "connection refused or no route to host" : "connection closed";
    }
    return new Failure(Kind.SILENT, server + ": " + cause);
  }

  private static Throwable rootCause(Throwable failure) {
    return failure.getCause() == null ? failure : rootCause(failure.getCause());
  }

  /** Limits the size and time of the whole response, because the server may be anybody. */
  private static HttpResponse<String> send(HttpClient.Builder builder, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    var client = builder.version(HttpClient.Version.HTTP_1_1).build();
    try {
      return client.sendAsync(request.build(), BodyHandlers.limiting(BodyHandlers.ofString(), RESPONSE_BYTES_MAX))
          .get(RESPONSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getMessage(), failed);
    } catch (TimeoutException slow) {
      throw new IOException("no response within " + RESPONSE_TIMEOUT.toSeconds() + " s", slow);
    } finally {
      client.shutdownNow();
    }
  }
}
