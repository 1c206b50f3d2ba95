package dev.keelson.orchestrator.client.account;

import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequest;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests as a service account, whose tokens the program requests with its own credentials. Thread-safe.
 *
 * <p>Falls back to the program's own user if the account does not exist or the token request is denied.
 */
public final class AccountTransport implements Transport, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AccountTransport.class);
  private static final long TOKEN_SECONDS = Duration.ofDays(1).toSeconds();

  /** How long the program's own user is used before the account is tried again. */
  private static final Duration FALLBACK_TIME = Duration.ofMinutes(1);

  /** The time after which every request in flight has completed or failed. */
  private static final Duration DRAIN_TIME = Duration.ofSeconds(70);

  private static final int UNAUTHORIZED = 401;

  private final List<Path> kubeconfigs;
  private final LearnedServers learned;
  private final Transport own;
  private final ApiClient ownClient;
  private final Account account;
  private final InstantSource clock;

  private final ReentrantLock renewalLock = new ReentrantLock();
  private volatile @Nullable Credentials credentials;

  /** @param closing closes the connections that only this token uses */
  private record Credentials(Transport servers, Runnable closing, Instant renewal, Instant end) {}

  /**
   * @param own a transport with the program's own credentials, which requests the tokens
   */
  public AccountTransport(List<Path> kubeconfigs, Transport own, Account account, InstantSource clock) {
    this(kubeconfigs, new LearnedServers(), own, account, clock);
  }

  public AccountTransport(
      List<Path> kubeconfigs, LearnedServers learned, Transport own, Account account, InstantSource clock) {
    this.kubeconfigs = List.copyOf(kubeconfigs);
    this.learned = learned;
    this.own = own;
    this.ownClient = new RestClient(own);
    this.account = account;
    this.clock = clock;
  }

  @Override
  public Response send(Request request) {
    var transport = servers();
    var response = transport.send(request);
    checkTokenRefused(response.status(), transport);
    return response;
  }

  @Override
  public StreamingResponse open(Request request) {
    var transport = servers();
    var stream = transport.open(request);
    checkTokenRefused(stream.status(), transport);
    return stream;
  }

  /** Discards the token after a 401, which means that the account or the cluster's keys were replaced. */
  private void checkTokenRefused(int status, Transport transport) {
    if (status != UNAUTHORIZED) {
      return;
    }
    renewalLock.lock();
    try {
      var current = credentials;
      if (current != null && current.servers().equals(transport)) {
        credentials = new Credentials(current.servers(), current.closing(), Instant.EPOCH, Instant.EPOCH);
      }
    } finally {
      renewalLock.unlock();
    }
  }

  /** Gets a new token, and reads the kubeconfig files again, after the cluster's keys were rotated. */
  public void renewAtNextRequest() {
    renewalLock.lock();
    try {
      var current = credentials;
      if (current != null) {
        credentials = new Credentials(current.servers(), current.closing(), Instant.EPOCH, current.end());
      }
    } finally {
      renewalLock.unlock();
    }
  }

  private Transport servers() {
    var current = credentials;
    if (current != null && clock.instant().isBefore(current.renewal())) {
      return current.servers();
    }
    renewalLock.lock();
    try {
      return renewIfDue();
    } finally {
      renewalLock.unlock();
    }
  }

  private Transport renewIfDue() {
    var current = credentials;
    var now = clock.instant();
    if (current != null && now.isBefore(current.renewal())) {
      return current.servers(); // another thread has renewed it meanwhile
    }
    try {
      return replace(request(now));
    } catch (Refusal | Unreachable failed) {
      if (current != null && now.isBefore(current.end())) {
        return current.servers();
      }
      // An unreachable or overloaded server is no reason to fall back.
      if (!(failed instanceof Refusal refusal) || refusal.code() >= 500
          || refusal.reason() == Reason.TOO_MANY_REQUESTS) {
        throw failed;
      }
      LOG.warn("Failed to get a token for service account {}; using the kubeconfig's user instead: {}", account.key(),
          failed.getMessage());
      return replace(new Credentials(own, () -> { }, now.plus(FALLBACK_TIME), now));
    }
  }

  private Transport replace(Credentials fresh) {
    var current = credentials;
    credentials = fresh;
    if (current != null) { // let writes in flight finish, or their outcome would be unknown
      Workers.SYSTEM.named("replaced token").once(DRAIN_TIME, current.closing()::run);
    }
    return fresh.servers();
  }

  private Credentials request(Instant now) {
    var request = TokenRequest.create();
    request.editSpec().setExpirationSeconds(TOKEN_SECONDS);
    var response = token(request);
    // Ignores the expiry timestamp: if this machine's clock is days ahead, each request would fetch a new token.
    var lifetime = Duration.ofSeconds(response.spec().expirationSeconds().orElse(TOKEN_SECONDS));
    try {
      var ring = ServerRing.read(kubeconfigs, learned, account.program(), response.status().token());
      return new Credentials(ring, ring::close, now.plus(lifetime.multipliedBy(4).dividedBy(5)), now.plus(lifetime));
    } catch (IOException unreadable) {
      throw new Unreachable(String.valueOf(unreadable.getMessage()), unreadable);
    }
  }

  private TokenRequest token(TokenRequest request) {
    try {
      return ownClient.post(ServiceAccount.TYPE, account.key(), "token", request, TokenRequest.TYPE);
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.NOT_FOUND || !account.created()) {
        throw refusal;
      }
      create();
      return ownClient.post(ServiceAccount.TYPE, account.key(), "token", request, TokenRequest.TYPE);
    }
  }

  private void create() {
    var object = ServiceAccount.empty();
    object.editMetadata().setName(account.key().name()).setNamespace(account.key().namespace());
    ownClient.createIfAbsent(ServiceAccount.TYPE, account.key().namespace(), object);
  }

  @Override
  public void close() {
    var current = credentials;
    if (current != null) {
      current.closing().run();
    }
  }
}
