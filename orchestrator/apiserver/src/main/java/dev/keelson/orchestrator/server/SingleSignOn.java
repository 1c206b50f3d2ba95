package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.authn.WebhookTokens;
import dev.keelson.orchestrator.authn.oidc.JwtIssuer;
import dev.keelson.orchestrator.authz.webhook.WebhookSettings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings for external authentication and authorization: OIDC, webhooks, and their configuration files.
 *
 * @param issuer {@code --oidc-*}
 * @param authorizationWebhook {@code --authorization-webhook-*}
 */
public record SingleSignOn(Optional<JwtIssuer> issuer, Optional<Path> authenticationConfig,
    Optional<WebhookTokens.Settings> tokenWebhook, Optional<Path> authorizationConfig,
    Optional<WebhookSettings> authorizationWebhook) {
  public static final SingleSignOn NONE =
      new SingleSignOn(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
}
