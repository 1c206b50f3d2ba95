package dev.keelson.orchestrator.authz.webhook;

import dev.keelson.orchestrator.config.ConfigExpression;
import dev.keelson.orchestrator.webhook.HttpEndpoint;
import java.time.Duration;
import java.util.List;

/**
 * The settings of an authorization webhook.
 *
 * @param version the API version of the SubjectAccessReviews
 * @param authorizedTtl zero disables the cache, as does {@code unauthorizedTtl}
 * @param deniesOnFailure whether a failed call denies the request, instead of passing it to the next authorizer
 * @param conditions the webhook is skipped if one is false
 */
public record WebhookSettings(HttpEndpoint endpoint, String version, Duration timeout, Duration authorizedTtl,
    Duration unauthorizedTtl, boolean deniesOnFailure, List<ConfigExpression> conditions) {
  public static final List<String> VERSIONS = List.of("v1", "v1beta1");
}
