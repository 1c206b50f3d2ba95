package dev.keelson.orchestrator.authz.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.authz.Decision;
import dev.keelson.orchestrator.authz.UserRules;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.types.authorization.v1.SubjectAccessReviewSpec;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.webhook.ResultCache;
import dev.keelson.orchestrator.webhook.ReviewClient;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Sends SubjectAccessReviews to a webhook, and caches its decisions. Thread-safe. */
final class WebhookAuthorizer implements Authorizer {
  /** Reasons are truncated to bound the memory of the cache. */
  private static final int REASON_CHARACTERS_MAX = 1_024;

  private final String name;
  private final WebhookSettings settings;
  private final AuthorizationMetrics metrics;
  private final InstantSource clock;
  private final ReviewClient client;
  private final ResultCache<Decision> cache;

  WebhookAuthorizer(String name, WebhookSettings settings, AuthorizationMetrics metrics, InstantSource clock) {
    this.name = name;
    this.settings = settings;
    this.metrics = metrics;
    this.clock = clock;
    this.client = new ReviewClient("authorization", settings.endpoint(), settings.timeout(), clock);
    this.cache = new ResultCache<>(clock);
  }

  @Override
  public Decision decide(Attributes attributes) {
    return settings.conditions().isEmpty() ? queryWebhook(attributes) : decideIfSkipped(attributes)
        .orElseGet(() -> queryWebhook(attributes));
  }

  /** Returns the decision if the webhook is skipped. A false condition takes precedence over one that fails. */
  private Optional<Decision> decideIfSkipped(Attributes attributes) {
    var variables = ReviewSpec.variables(attributes);
    var error = "";
    for (var condition : settings.conditions()) {
      try {
        if (!condition.holds(variables)) {
          metrics.exclusions.increment(AuthorizerEntry.WEBHOOK, name);
          return Optional.of(Decision.noOpinion());
        }
      } catch (BadExpression failed) {
        metrics.conditionErrors.increment(AuthorizerEntry.WEBHOOK, name);
        error = failed.text();
      }
    }
    return error.isEmpty() ? Optional.empty() : Optional.of(failure(error));
  }

  private Decision queryWebhook(Attributes attributes) {
    var spec = ReviewSpec.of(attributes, settings.version());
    return cache.get(spec.toString(), () -> call(spec), decision -> !decision.error().isEmpty() ? Duration.ZERO
        : decision.isAllowed() ? settings.authorizedTtl() : settings.unauthorizedTtl());
  }

  private Decision call(SubjectAccessReviewSpec spec) {
    var begun = clock.instant();
    var result = "success";
    try {
      return decision(client.send("authorization.k8s.io/" + settings.version(), "SubjectAccessReview", spec.json()));
    } catch (IOException failed) {
      result = failed.getCause() instanceof TimeoutException ? "timeout" : "error";
      if (!settings.deniesOnFailure()) {
        metrics.failedOpen.increment(name, result);
      }
      return failure(String.valueOf(failed.getMessage()));
    } finally {
      metrics.evaluations.increment(name, result);
      metrics.durations.observe(Duration.between(begun, clock.instant()), name, result);
    }
  }

  /** Reads the unvalidated status as a plain tree, because a typed view would take 1 or "true" for true. */
  private static Decision decision(JsonNode status) {
    var text = status.path("reason").asText("");
    var reason = text.substring(0, Math.min(text.length(), REASON_CHARACTERS_MAX));
    boolean isAllowed = status.path("allowed").booleanValue();
    if (status.path("denied").booleanValue()) {
      return Decision.deny(reason).withError(isAllowed ? "the webhook both allowed and denied the request" : "");
    }
    return isAllowed ? Decision.allow(reason) : Decision.noOpinion(reason);
  }

  private Decision failure(String cause) {
    return (settings.deniesOnFailure() ? Decision.deny("") : Decision.noOpinion())
        .withError("the authorization webhook " + GoQuote.quote(name) + " failed: " + cause);
  }

  @Override
  public UserRules rules(User user, String namespace) {
    return UserRules.unknown("webhook authorizer does not support user rule resolution");
  }
}
