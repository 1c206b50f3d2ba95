package dev.keelson.orchestrator.authn.oidc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import dev.keelson.base.GoQuote;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.webhook.OutageLog;
import dev.keelson.serving.metrics.MetricVector;
import java.io.IOException;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The signing keys of one issuer. They stay valid while the issuer is down. The worker "oidc-keys" fetches them
 * regularly, and a request does so on its own thread if it meets an unknown key. One fetch runs at a time.
 */
final class IssuerKeys implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  /** How long a key that the issuer has withdrawn may still be accepted. */
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(5);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
  /** Anybody can send tokens with unknown keys; they cause at most one fetch in this time. */
  static final Duration FETCH_INTERVAL_MIN = Duration.ofSeconds(1);
  private static final int KEYS_MAX = 100;

  private final IssuerAddress address;
  private final MetricVector fetchTimes;
  private final InstantSource clock;
  private final OutageLog outage;
  private final ReentrantLock fetching = new ReentrantLock();
  private final Worker worker = Workers.SYSTEM.named("oidc-keys").build(this::refreshRegularly);
  private volatile State state = new State(JSON.missingNode(), List.of(), "", Instant.EPOCH);

  /** The state after a fetch; {@code problem} is empty if it succeeded. */
  private record State(JsonNode discovery, List<JWK> keys, String problem, Instant fetched) {}

  IssuerKeys(IssuerAddress address, MetricVector fetchTimes, InstantSource clock) {
    this.address = address;
    this.fetchTimes = fetchTimes;
    this.clock = clock;
    this.outage = new OutageLog("the OIDC issuer " + address.url(), clock);
  }

  IssuerKeys start() {
    worker.start();
    return this;
  }

  /** Throws {@link BadCredentials} unless a key of the issuer has signed the token. May wait for one fetch. */
  void verify(JWSObject token) {
    var known = state.keys();
    if (known.stream().anyMatch(key -> isSigned(token, key))) {
      return;
    }
    var now = refresh();
    if (now.keys().stream().filter(key -> !known.contains(key)).noneMatch(key -> isSigned(token, key))) {
      throw new BadCredentials("no key of the issuer matches the token's signature"
          + (now.problem().isEmpty() ? "" : ", and fetching its keys failed: " + now.problem()));
    }
  }

  /** Returns the issuer's discovery document, as last fetched. May wait for one fetch. */
  JsonNode discovery() throws IOException {
    var now = state.discovery().isMissingNode() ? refresh() : state;
    if (now.discovery().isMissingNode()) {
      throw new IOException("the provider " + address.url() + " is not available: " + now.problem());
    }
    return now.discovery();
  }

  /** Uses only asymmetric verifiers, which reject algorithms for other types of keys (RFC 8725, 3.1). */
  private static boolean isSigned(JWSObject token, JWK key) {
    var header = token.getHeader();
    if ((header.getKeyID() != null && !header.getKeyID().equals(key.getKeyID()))
        || (key.getAlgorithm() != null && !key.getAlgorithm().getName().equals(header.getAlgorithm().getName()))) {
      return false;
    }
    try {
      return token.verify(key instanceof RSAKey rsa ? new RSASSAVerifier(rsa) : new ECDSAVerifier(key.toECKey()));
    } catch (JOSEException _) {
      return false;
    }
  }

  private Next refreshRegularly() {
    return Next.after(refresh().problem().isEmpty() ? REFRESH_INTERVAL : RETRY_INTERVAL);
  }

  /** Callers that arrive during a fetch share its result. */
  private State refresh() {
    var before = state.fetched();
    fetching.lock();
    try {
      if (state.fetched().equals(before) && Duration.between(before, clock.instant()).abs()
          .compareTo(FETCH_INTERVAL_MIN) >= 0) {
        state = fetch();
        fetchTimes.set((double) state.fetched().getEpochSecond(), address.hash(),
            state.problem().isEmpty() ? "success" : "failure");
      }
      return state;
    } finally {
      fetching.unlock();
    }
  }

  private State fetch() {
    var discovered = state.discovery();
    var keys = state.keys();
    var problem = "";
    try {
      var discovery = document(address.discoveryUrl());
      var issuer = discovery.path("issuer").asText("");
      if (!issuer.equals(address.url())) {
        throw new IOException("its discovery document names the issuer " + GoQuote.quote(issuer)
            + ", and the configured URL must be exactly the same");
      }
      discovered = discovery;
      var published = document(discovery.path("jwks_uri").asText("")).path("keys");
      if (!published.isArray()) {
        throw new IOException("the document at its jwks_uri is not a key set");
      }
      keys = published.valueStream().flatMap(key -> signingKey(key).stream()).limit(KEYS_MAX).toList();
      if (keys.isEmpty()) {
        throw new IOException("its key set contains no RSA or EC signing key");
      }
      outage.succeeded();
    } catch (IOException | RuntimeException failed) {
      problem = String.valueOf(failed.getMessage());
      if (!Thread.currentThread().isInterrupted()) {
        outage.failed(problem, keys.isEmpty() ? "its tokens are rejected until a retry succeeds"
            : "its tokens are verified with the cached keys until a retry succeeds");
      }
    }
    return new State(discovered, keys, problem, clock.instant());
  }

  private JsonNode document(String url) throws IOException {
    try {
      return JSON.readTree(address.fetch(url, Optional.empty()));
    } catch (JsonProcessingException malformed) {
      throw new IOException("the response from " + url + " is not JSON", malformed);
    }
  }

  /** Returns empty for a key that is invalid or of an unknown type, so that it does not disable the others. */
  private static Optional<JWK> signingKey(JsonNode json) {
    try {
      return Optional.of(JWK.parse(json.toString())).filter(key -> key instanceof RSAKey || key instanceof ECKey)
          .filter(key -> !KeyUse.ENCRYPTION.equals(key.getKeyUse()));
    } catch (ParseException | RuntimeException _) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
