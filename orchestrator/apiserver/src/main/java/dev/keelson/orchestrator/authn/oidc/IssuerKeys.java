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

/** The signing keys of one issuer. They stay valid while the issuer is down. Any thread. */
final class IssuerKeys implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  /** How long a key that the issuer has withdrawn may still be accepted. */
  private static final Duration PERIOD = Duration.ofMinutes(5);
  private static final Duration RETRY = Duration.ofSeconds(10);
  /** Anybody can send tokens with unknown keys; they cause at most one fetch in this time. */
  static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int KEYS_MAX = 100;

  private final IssuerAddress address;
  private final MetricVector fetchTimes;
  private final InstantSource clock;
  private final OutageLog outage;
  private final ReentrantLock fetching = new ReentrantLock();
  private final Thread thread = Thread.ofVirtual().name("oidc-keys").unstarted(this::run);
  private volatile List<JWK> keys = List.of();
  private volatile JsonNode discovered = JSON.missingNode();
  private volatile String problem = "";
  private volatile Instant fetched = Instant.EPOCH;

  IssuerKeys(IssuerAddress address, MetricVector fetchTimes, InstantSource clock) {
    this.address = address;
    this.fetchTimes = fetchTimes;
    this.clock = clock;
    this.outage = new OutageLog("the OIDC issuer " + address.url(), clock);
  }

  IssuerKeys start() {
    thread.start();
    return this;
  }

  /** Throws {@link BadCredentials} unless a key of the issuer has signed the token. May wait for one fetch. */
  void verify(JWSObject token) {
    var known = keys;
    if (known.stream().anyMatch(key -> isSigned(token, key))) {
      return;
    }
    refresh();
    if (keys.stream().filter(key -> !known.contains(key)).noneMatch(key -> isSigned(token, key))) {
      throw new BadCredentials("no key of the issuer matches the token's signature"
          + (problem.isEmpty() ? "" : ", and fetching its keys failed: " + problem));
    }
  }

  /** The issuer's discovery document, as last fetched. May wait for one fetch. */
  JsonNode discovery() throws IOException {
    if (discovered.isMissingNode()) {
      refresh();
    }
    if (discovered.isMissingNode()) {
      throw new IOException("the provider " + address.url() + " is not available: " + problem);
    }
    return discovered;
  }

  /** Only asymmetric verifiers are used, and they refuse algorithms for other types of keys (RFC 8725, 3.1). */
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

  private void run() {
    try {
      while (true) {
        refresh();
        Thread.sleep(problem.isEmpty() ? PERIOD : RETRY);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** Callers that arrive during a fetch share its result. */
  private void refresh() {
    var before = fetched;
    fetching.lock();
    try {
      if (fetched.equals(before) && Duration.between(before, clock.instant()).abs().compareTo(PAUSE) >= 0) {
        fetch();
        fetched = clock.instant();
        fetchTimes.set((double) fetched.getEpochSecond(), address.hash(), problem.isEmpty() ? "success" : "failure");
      }
    } finally {
      fetching.unlock();
    }
  }

  private void fetch() {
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
      problem = "";
      outage.succeeded();
    } catch (IOException | RuntimeException failed) {
      // No response may end the thread: withdrawn keys would stay valid.
      problem = String.valueOf(failed.getMessage());
      if (!Thread.currentThread().isInterrupted()) {
        outage.failed(problem, keys.isEmpty() ? "its tokens are rejected until a retry succeeds"
            : "its tokens are verified with the cached keys until a retry succeeds");
      }
    }
  }

  private JsonNode document(String url) throws IOException {
    try {
      return JSON.readTree(address.fetch(url, Optional.empty()));
    } catch (JsonProcessingException malformed) {
      throw new IOException("the response from " + url + " is not JSON", malformed);
    }
  }

  /** One key of an unknown type must not disable the others. */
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
    thread.interrupt();
  }
}
