package dev.keelson.orchestrator.client.review;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.authentication.v1.TokenReview;
import dev.keelson.orchestrator.types.authentication.v1.UserInfo;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.ClientCertificates;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the user of a request: by a client certificate, or by a token, which the API server reviews. Thread-safe; calls
 * block.
 */
public final class ClientAuthentication {
  /** The cache time of a valid token. A revoked token keeps working for this long. */
  private static final Duration VALID_TTL = Duration.ofMinutes(1);

  private static final Duration INVALID_TTL = Duration.ofSeconds(10);

  private final Supplier<ClientCertificates> certificates;
  private final ApiClient client;
  private final TtlCache<String, Optional<User>> tokens;

  /** {@code certificates} supplies the current verifier. The client needs permission to create TokenReviews. */
  public ClientAuthentication(Supplier<ClientCertificates> certificates, ApiClient client, InstantSource clock) {
    this.certificates = certificates;
    this.client = client;
    this.tokens = new TtlCache<>(clock);
  }

  /** Throws a refusal if the client is not authenticated. */
  public User identify(HttpCall call) {
    return byCertificate(call).or(() -> byToken(call)).orElseThrow(Refusals::unauthorized)
        .withGroup(Names.AUTHENTICATED);
  }

  /** Empties the cache, after tokens were revoked. */
  public void forgetTokens() {
    tokens.clear();
  }

  private Optional<User> byCertificate(HttpCall call) {
    try {
      return certificates.get().authenticate(call.clientCertificates());
    } catch (BadCredentials invalid) {
      return Optional.empty(); // it may have a token as well
    }
  }

  private Optional<User> byToken(HttpCall call) {
    var words = call.header("authorization").orElse("").strip().split(" +", 2);
    if (words.length < 2 || !words[0].equalsIgnoreCase("bearer")) {
      return Optional.empty();
    }
    var digest = Sha256.hex(words[1]);
    var known = tokens.find(digest);
    if (known.isPresent()) {
      return known.get();
    }
    var user = review(words[1]);
    tokens.put(digest, user, user.isPresent() ? VALID_TTL : INVALID_TTL);
    return user;
  }

  private Optional<User> review(String token) {
    var review = TokenReview.empty();
    review.editSpec().setToken(token);
    var status = client.create(TokenReview.TYPE, "", review).status();
    return status.authenticated() ? Optional.of(user(status.user())) : Optional.empty();
  }

  private static User user(UserInfo user) {
    Map<String, List<String>> extra = new LinkedHashMap<>();
    user.extra().forEach((name, values) -> extra.put(name, List.copyOf(values)));
    return new User(user.username(), user.uid(), List.copyOf(user.groups()), extra);
  }
}
