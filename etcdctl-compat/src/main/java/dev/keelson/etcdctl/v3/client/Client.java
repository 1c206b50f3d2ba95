package dev.keelson.etcdctl.v3.client;

import com.google.protobuf.MessageLite;
import dev.keelson.api.proto.etcd.AuthenticateRequest;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import dev.keelson.etcdctl.grpc.Call;
import dev.keelson.etcdctl.grpc.Metadata;
import dev.keelson.etcdctl.grpc.Rpc;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.grpc.StatusCode;
import dev.keelson.etcdctl.http2.HeaderField;
import dev.keelson.etcdctl.terminal.Handover;
import dev.keelson.etcdctl.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Calls etcd on any available endpoint. Any thread may call it once {@link #resume} has returned. */
public final class Client implements AutoCloseable {
  /** The limit of etcd's client. */
  private static final int ATTEMPTS_MAX = 100;
  /** The pause of etcd's client, without its 10% jitter. */
  private static final Duration BACKOFF = Duration.ofMillis(25);
  /** The errors after which a new login can help. */
  private static final Set<String> STALE_TOKEN_ERRORS = Set.of(
      "etcdserver: invalid auth token", "etcdserver: revision of auth store is old", "etcdserver: user name is empty");

  private final ClientSettings settings;
  private final Time time;
  private final Dialer dialer;
  private final boolean direct;
  private final SharedEndpoints endpoints;
  private final RetryLog log;
  private volatile List<HeaderField> authHeaders = List.of();
  private RecordedCalls recorded = RecordedCalls.NONE;

  public Client(ClientSettings settings, RetryLog log, Time time) {
    this(settings, false, log, time);
  }

  private Client(ClientSettings settings, boolean direct, RetryLog log, Time time) {
    this.direct = direct;
    this.settings = settings;
    this.log = log;
    this.time = time;
    dialer = new Dialer(settings.security());
    endpoints = new SharedEndpoints(
        settings.endpoints().stream().map(Endpoint::of).toList(), direct, dialer, settings.dialTimeout(), time);
  }

  /** Continues a command of {@code etcdctl-quick}. Calls that it has made return its recorded responses. */
  public void resume(Handover handover) {
    recorded = new RecordedCalls(handover);
  }

  /** Sends a token that the caller has obtained, instead of logging in. */
  public void useToken(String token) {
    authHeaders = List.of(new HeaderField("token", token));
  }

  /** Gets a token for the user of the settings, if there is one. A cluster without users needs none. */
  public void logIn(Deadline deadline) throws RpcException, InterruptedException {
    var login = settings.login();
    if (!login.hasUser()) {
      return;
    }
    var request = AuthenticateRequest.newBuilder().setName(login.name()).setPassword(login.password()).build();
    try {
      useToken(call(Rpcs.authenticate(), request, deadline, false).getToken());
    } catch (RpcException refused) {
      if (!refused.status().text().equals("etcdserver: authentication is not enabled")) {
        throw refused;
      }
    }
  }

  /** Sends a request that is safe to repeat, and retries it while endpoints are unavailable. */
  public <Q extends MessageLite, A extends MessageLite> A callWithRetry(Rpc<Q, A> rpc, Q request, Deadline deadline)
      throws RpcException, InterruptedException {
    return callWithLogin(rpc, request, deadline, true);
  }

  /** Sends a request that must not be repeated. Retries only if no server can have processed it. */
  public <Q extends MessageLite, A extends MessageLite> A callOnce(Rpc<Q, A> rpc, Q request, Deadline deadline)
      throws RpcException, InterruptedException {
    return callWithLogin(rpc, request, deadline, false);
  }

  /** Logs in again and retries if the token was rejected, in which case the request had no effect. */
  private <Q extends MessageLite, A extends MessageLite> A callWithLogin(
      Rpc<Q, A> rpc, Q request, Deadline deadline, boolean repeatable) throws RpcException, InterruptedException {
    try {
      return call(rpc, request, deadline, repeatable);
    } catch (RpcException refused) {
      if (!settings.login().hasUser() || !STALE_TOKEN_ERRORS.contains(refused.status().text())) {
        throw refused;
      }
      logIn(deadline);
      return call(rpc, request, deadline, repeatable);
    }
  }

  private <Q extends MessageLite, A extends MessageLite> A call(
      Rpc<Q, A> rpc, Q request, Deadline deadline, boolean repeatable) throws RpcException, InterruptedException {
    // As in etcd's client, a pause follows each round of as many attempts as a quorum has members.
    int quorum = settings.endpoints().size() / 2 + 1;
    var attempts = IntStream.range(0, ATTEMPTS_MAX).iterator();
    return Wait.forever().every(BACKOFF).on(time).<A, RpcException>untilPresent(() -> {
      for (int i = 0; i < quorum; i++) {
        int attempt = attempts.nextInt();
        try {
          return Optional.of(attempt(rpc, request, deadline));
        } catch (RpcException failed) {
          log.failed(settings.endpoints(), direct, attempt, failed.status());
          var again = failed.isUnprocessed() || (repeatable && failed.code() == StatusCode.UNAVAILABLE);
          if (!again || !attempts.hasNext() || deadline.left().compareTo(BACKOFF) <= 0) {
            throw failed;
          }
        }
      }
      return Optional.empty();
    }).orElseThrow();
  }

  private <Q extends MessageLite, A extends MessageLite> A attempt(Rpc<Q, A> rpc, Q request, Deadline deadline)
      throws RpcException, InterruptedException {
    var received = recorded.nextResponse(rpc, deadline);
    if (received != null) {
      return received;
    }
    var reached = endpoints.reach(deadline);
    // etcd 3.4 refuses even a login that carries an expired token.
    var metadata = metadata(reached.endpoint(), request instanceof AuthenticateRequest ? List.of() : authHeaders);
    return Call.unary(
        rpc.withLimits(settings.limits()), request, metadata, reached.connection(), deadline,
        () -> endpoints.avoid(reached));
  }

  /**
   * Opens a stream, and starts pinging its connection to detect a silent server failure. Like etcd's client, it logs in
   * again first, because a stream cannot replace an expired token.
   *
   * @param requireLeader whether the stream must fail when its member has no leader
   */
  public <Q extends MessageLite, A extends MessageLite> Call<Q, A> open(
      Rpc<Q, A> rpc, boolean requireLeader, Deadline deadline) throws RpcException, InterruptedException {
    if (!authHeaders.isEmpty()) {
      logIn(deadline);
    }
    var reached = endpoints.reach(deadline);
    Threads.start("keep-alive", new KeepAlive(reached.connection(), settings, time));
    var metadata = metadata(reached.endpoint(), authHeaders);
    return Call.start(
        rpc.withLimits(settings.limits()), requireLeader ? metadata.with("hasleader", "true") : metadata,
        reached.connection(), Deadline.never(time), () -> endpoints.avoid(reached));
  }

  private Metadata metadata(Endpoint endpoint, List<HeaderField> fields) {
    return new Metadata(dialer.isSecure(endpoint) ? "https" : "http", endpoint.authority(), fields);
  }

  /** Returns a client with the same settings and token for other endpoints. */
  public Client withEndpoints(List<String> others) {
    var client = new Client(settings.withEndpoints(others), log, time);
    client.authHeaders = authHeaders;
    return client;
  }

  /** Returns a client for exactly one member, without failover. */
  public Client forEndpoint(String endpoint) {
    var client = new Client(settings.withEndpoints(List.of(endpoint)), true, log, time);
    client.authHeaders = authHeaders;
    client.recorded = recorded;
    return client;
  }

  /** Returns a client for another cluster, with the same timeouts and limits. */
  public Client forCluster(String endpoint, Security security, ClientSettings.Login login) {
    var otherSettings = new ClientSettings(
        List.of(endpoint.split(",")), settings.dialTimeout(), settings.keepAliveTime(), settings.keepAliveTimeout(),
        settings.limits(), security, login);
    return new Client(otherSettings, log, time);
  }

  public List<String> endpoints() {
    return settings.endpoints();
  }

  /** Closes the connection. Otherwise Java would wait 0.3 s at exit for the thread that reads from it. */
  @Override
  public void close() {
    endpoints.close();
  }
}
