package dev.keelson.agent.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequest;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequestStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import dev.keelson.orchestrator.types.core.v1.ServiceAccountTokenProjection;
import dev.keelson.orchestrator.value.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/** Caches a service account token for each pod and audience, and renews it long before it expires. Thread-safe. */
final class Tokens {
  private static final long DEFAULT_EXPIRATION_SECONDS = 3600;

  /** Tokens are renewed after this time at the latest, even if they are valid for longer. */
  private static final Duration AGE_MAX = Duration.ofHours(24);

  private final ApiClient client;
  private final InstantSource clock;
  private final Map<TokenKey, Token> tokens = new ConcurrentHashMap<>();

  private record TokenKey(String podUid, String audience, long seconds) {}

  private record Token(String text, Instant requested, Instant renewal, Instant end) {}

  Tokens(ApiClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  String token(Pod pod, ServiceAccountTokenProjection source) {
    return current(pod, source.audience(), source.expirationSeconds()).text();
  }

  /** Returns a token with its expiry, as in the status of a TokenRequest. */
  TokenRequestStatus status(Pod pod, String audience, OptionalLong seconds) {
    var token = current(pod, audience, seconds);
    return TokenRequestStatus.empty().setToken(token.text()).setExpirationTimestamp(token.end());
  }

  private Token current(Pod pod, String audience, OptionalLong seconds) {
    var key = new TokenKey(pod.uid(), audience, seconds.orElse(DEFAULT_EXPIRATION_SECONDS));
    var known = tokens.get(key);
    var now = clock.instant();
    // After the clock was set back, the token may not be valid yet.
    if (known != null && !now.isBefore(known.requested()) && now.isBefore(known.renewal())) {
      return known;
    }
    try {
      var fresh = request(pod, key, now);
      tokens.put(key, fresh);
      return fresh;
    } catch (Refusal | Unreachable failed) {
      if (known != null && now.isBefore(known.end())) {
        return known;
      }
      throw failed;
    }
  }

  private Token request(Pod pod, TokenKey key, Instant now) {
    var request = TokenRequest.create();
    var spec = request.editSpec().setExpirationSeconds(key.seconds());
    if (!key.audience().isEmpty()) {
      spec.editAudiences().add(key.audience());
    }
    spec.editBoundObjectRef().setApiVersion("v1").setKind("Pod").setName(pod.name()).setUid(key.podUid());
    var account = new ObjectKey(
        pod.namespace(), pod.spec().hasServiceAccountName() ? pod.spec().serviceAccountName() : "default");
    var status = client.post(ServiceAccount.TYPE, account, "token", request, TokenRequest.TYPE).status();
    var end = Times.parse(status.expirationTimestampText());
    var age = Duration.between(now, end).multipliedBy(4).dividedBy(5);
    return new Token(status.token(), now, now.plus(age.compareTo(AGE_MAX) < 0 ? age : AGE_MAX), end);
  }

  void forgetAll() {
    tokens.clear();
  }

  void forget(String podUid) {
    tokens.keySet().removeIf(key -> key.podUid().equals(podUid));
  }
}
