package dev.keelson.orchestrator.authn.oidc;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authn.Audiences;
import dev.keelson.orchestrator.authn.TokenAuthenticator;
import dev.keelson.orchestrator.authn.TokenAuthenticator.TokenUser;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.webhook.ResultCache;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.MetricVector;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Authenticates the ID tokens of all configured issuers. Thread-safe; it may block on a request to an issuer. */
public final class OidcTokens implements TokenAuthenticator, AutoCloseable {
  /** kube-apiserver's value. The cache saves the signature check and the expressions in a burst of requests. */
  private static final Duration CACHE_TTL = Duration.ofSeconds(10);
  private static final String METRICS = "apiserver_authentication_jwt_authenticator_";

  private final List<String> apiAudiences;
  private final InstantSource clock;
  private final MetricVector latency = new MetricVector(Family.Kind.HISTOGRAM, METRICS + "latency_seconds",
      "Time to verify a token that was not cached.", "jwt_issuer_hash", "result");
  private final MetricVector fetchTimes = new MetricVector(Family.Kind.GAUGE,
      METRICS + "jwks_fetch_last_timestamp_seconds", "Time of the last fetch of keys.", "jwt_issuer_hash", "result");
  private volatile State state;

  /** The cache is replaced with the configuration, so that a stricter rule applies at once. */
  private record State(Map<String, JwtVerifier> byIssuer, ResultCache<User> cache) {}

  public OidcTokens(List<String> apiAudiences, InstantSource clock) {
    this.apiAudiences = List.copyOf(apiAudiences);
    this.clock = clock;
    this.state = new State(Map.of(), new ResultCache<>(clock));
  }

  /** Replaces the issuers without waiting for them. An issuer whose address is unchanged keeps its keys. */
  public synchronized void configure(List<JwtIssuer> issuers) {
    var unused = new HashMap<IssuerAddress, IssuerKeys>();
    state.byIssuer.values().forEach(old -> unused.put(old.issuer().address(), old.keys()));
    var byIssuer = new LinkedHashMap<String, JwtVerifier>();
    for (var issuer : issuers) {
      var keys = Optional.ofNullable(unused.remove(issuer.address()))
          .orElseGet(() -> new IssuerKeys(issuer.address(), fetchTimes, clock).start());
      byIssuer.put(issuer.address().url(), new JwtVerifier(issuer, keys, clock));
    }
    state = new State(byIssuer, new ResultCache<>(clock));
    unused.values().forEach(IssuerKeys::close);
  }

  @Override
  public Optional<TokenUser> authenticate(String token, List<String> audiences) {
    var current = state;
    return JwtVerifier.Jwt.parse(token).filter(jwt -> current.byIssuer.containsKey(jwt.issuer())).map(jwt -> {
      var ttl = Collections.min(List.of(CACHE_TTL, jwt.lifetimeAt(clock.instant())));
      var user = current.cache.get(token, () -> user(jwt, current.byIssuer), _ -> ttl);
      return new TokenUser(user, Audiences.commonOrRefuse(audiences, apiAudiences));
    });
  }

  private User user(JwtVerifier.Jwt token, Map<String, JwtVerifier> byIssuer) {
    var verifier = requireNonNull(byIssuer.get(token.issuer()));
    var begun = clock.instant();
    var result = "failure";
    try {
      verifier.verify(token);
      resolveGroups(token.claims(), verifier.issuer(), byIssuer);
      var user = verifier.issuer().mapping().user(token.claims());
      result = "success";
      return user;
    } catch (BadCredentials bad) {
      throw new BadCredentials("oidc: " + bad.why());
    } finally {
      latency.observe(Duration.between(begun, clock.instant()), verifier.issuer().address().hash(), result);
    }
  }

  /** Adds the groups to verified claims that only refer to them (OpenID Connect Core, 5.6.2: distributed claims). */
  private static void resolveGroups(ObjectNode claims, JwtIssuer issuer, Map<String, JwtVerifier> byIssuer) {
    var name = issuer.mapping().groups().claim();
    var reference = claims.path("_claim_names").path(name);
    var source = claims.path("_claim_sources").path(reference.asText(""));
    // As in kube-apiserver, a source without an endpoint (an aggregated claim) adds no groups.
    if (name.isEmpty() || claims.has(name) || reference.isMissingNode()
        || (source.isObject() && source.path("endpoint").asText("").isEmpty())) {
      return;
    }
    try {
      // Without its groups, the user would escape the rules and webhooks that deny something to one of them.
      if (!source.isObject()) {
        throw new IOException("_claim_sources lacks the source that _claim_names gives for it");
      }
      var body = issuer.address().fetch(source.path("endpoint").asText(),
          Optional.ofNullable(source.path("access_token").textValue()));
      var groups = JwtVerifier.Jwt.parse(body.strip())
          .filter(jwt -> byIssuer.containsKey(jwt.issuer()) && jwt.claims().has(name))
          .orElseThrow(() -> new IOException("the response is not a token of a configured issuer with that claim"));
      requireNonNull(byIssuer.get(groups.issuer())).verify(groups);
      claims.set(name, groups.claims().get(name));
    } catch (IOException failed) {
      throw new BadCredentials("failed to resolve the distributed claim " + name + ": " + failed.getMessage());
    }
  }

  /** Returns the login flow of the first issuer; empty if there is no issuer. */
  public Optional<CodeFlow> codeFlow() {
    return state.byIssuer.values().stream().findFirst().map(first -> new CodeFlow(first.issuer(), first.keys()));
  }

  public List<Family> families() {
    return List.of(latency.family(), fetchTimes.family());
  }

  @Override
  public void close() {
    configure(List.of());
  }
}
