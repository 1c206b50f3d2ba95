package dev.keelson.orchestrator.authn;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.authn.TokenAuthenticator.TokenUser;
import dev.keelson.orchestrator.types.authentication.v1.TokenReviewSpec;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.webhook.HttpEndpoint;
import dev.keelson.orchestrator.webhook.ResultCache;
import dev.keelson.orchestrator.webhook.ReviewClient;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Authenticates tokens with a webhook and caches the results ({@code --authentication-token-webhook-config-file}). */
public final class WebhookTokens implements TokenAuthenticator {
  private final ReviewClient client;
  private final Settings settings;
  private final List<String> apiAudiences;
  private final ResultCache<Optional<TokenUser>> cache;

  /** The flags {@code --authentication-token-webhook-*}. */
  public record Settings(HttpEndpoint endpoint, String version, Duration cacheTtl) {}

  public WebhookTokens(Settings settings, List<String> apiAudiences, InstantSource clock) {
    this.client = new ReviewClient("authentication", settings.endpoint(), ReviewClient.TIMEOUT_MAX, clock);
    this.settings = settings;
    this.apiAudiences = List.copyOf(apiAudiences);
    this.cache = new ResultCache<>(clock);
  }

  @Override
  public Optional<TokenUser> authenticate(String token, List<String> audiences) {
    var spec = TokenReviewSpec.empty().setToken(token).setAudiences(audiences);
    return cache.get(spec.toString(), () -> user(review(spec), token, audiences), _ -> settings.cacheTtl());
  }

  private JsonNode review(TokenReviewSpec spec) {
    try {
      return client.send("authentication.k8s.io/" + settings.version(), "TokenReview", spec.json());
    } catch (IOException failed) {
      throw new BadCredentials("failed to call the authentication webhook: " + failed.getMessage());
    }
  }

  /** Reads the unvalidated status as a plain tree, because a typed view would take 1 or "true" for true. */
  private Optional<TokenUser> user(JsonNode status, String token, List<String> audiences) {
    if (!status.path("authenticated").booleanValue()) {
      var error = status.path("error").asText("");
      if (!error.isEmpty()) {
        throw new BadCredentials(error.replace(token, "[token]"));
      }
      return Optional.empty();
    }
    var info = status.path("user");
    if (info.path("username").asText("").isEmpty()) {
      throw new BadCredentials("the authentication webhook accepted the token, but named no user");
    }
    var extra = new LinkedHashMap<String, List<String>>();
    info.path("extra").properties().forEach(each -> extra.put(each.getKey(), texts(each.getValue())));
    var user = new User(info.path("username").asText(), info.path("uid").asText(""), texts(info.path("groups")), extra);
    // A webhook that knows no audiences vouches only for the API server's.
    var tokenAudiences = texts(status.path("audiences"));
    var common = Audiences.common(audiences, tokenAudiences.isEmpty() ? apiAudiences : tokenAudiences);
    return common.isEmpty() ? Optional.empty() : Optional.of(new TokenUser(user, common));
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }
}
