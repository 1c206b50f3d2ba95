package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Service account tokens, one for each pod and audience, renewed long before they expire. Any thread. */
final class Tokens {
  private static final long SECONDS_USUAL = 3600;

  /** Tokens are renewed after this time at the latest, even if they are valid for longer. */
  private static final Duration AGE_MAX = Duration.ofHours(24);

  private final ApiClient client;
  private final InstantSource clock;
  private final Map<Desired, Token> tokens = new ConcurrentHashMap<>();

  private record Desired(String podUid, String audience, long seconds) {}

  private record Token(String text, Instant requested, Instant renewal, Instant end) {}

  Tokens(ApiClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  /** The token that an item {@code serviceAccountToken} of a volume asks for. */
  String token(ObjectNode pod, JsonNode source) {
    return current(pod, source).text();
  }

  /** The same with its expiry, as in the status of a TokenRequest. */
  JsonNode status(ObjectNode pod, JsonNode source) {
    var token = current(pod, source);
    return JsonNodeFactory.instance.objectNode()
        .put("token", token.text()).put("expirationTimestamp", Times.seconds(token.end()));
  }

  private Token current(ObjectNode pod, JsonNode source) {
    var desired = new Desired(Metadata.uid(pod), source.path("audience").asText(""),
        source.path("expirationSeconds").asLong(SECONDS_USUAL));
    var known = tokens.get(desired);
    var now = clock.instant();
    // After the clock was set back, the token may not be valid yet.
    if (known != null && !now.isBefore(known.requested()) && now.isBefore(known.renewal())) {
      return known;
    }
    try {
      var fresh = request(pod, desired, now);
      tokens.put(desired, fresh);
      return fresh;
    } catch (Refusal | Unreachable failed) {
      if (known != null && now.isBefore(known.end())) {
        return known;
      }
      throw failed;
    }
  }

  private Token request(ObjectNode pod, Desired desired, Instant now) {
    var request = JsonNodeFactory.instance.objectNode()
        .put("apiVersion", "authentication.k8s.io/v1").put("kind", "TokenRequest");
    var spec = request.putObject("spec").put("expirationSeconds", desired.seconds());
    if (!desired.audience().isEmpty()) {
      spec.putArray("audiences").add(desired.audience());
    }
    spec.putObject("boundObjectRef").put("apiVersion", "v1").put("kind", "Pod")
        .put("name", Metadata.name(pod)).put("uid", desired.podUid());
    var account = new ObjectKey(Metadata.namespace(pod),
        pod.path("spec").path("serviceAccountName").asText("default"));
    var status = client.post(ResourceTypes.SERVICE_ACCOUNTS, account, "token", request).path("status");
    var end = Times.parse(status.path("expirationTimestamp").asText());
    var age = Duration.between(now, end).multipliedBy(4).dividedBy(5);
    return new Token(status.path("token").asText(), now, now.plus(age.compareTo(AGE_MAX) < 0 ? age : AGE_MAX), end);
  }

  void forgetAll() {
    tokens.clear();
  }

  void forget(String podUid) {
    tokens.keySet().removeIf(desired -> desired.podUid().equals(podUid));
  }
}
