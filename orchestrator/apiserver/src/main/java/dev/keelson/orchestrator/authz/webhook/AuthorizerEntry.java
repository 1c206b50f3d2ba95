package dev.keelson.orchestrator.authz.webhook;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * One authorizer of the chain.
 *
 * @param name the label in metrics
 * @param webhook present if the type is Webhook
 */
public record AuthorizerEntry(String type, String name, Optional<WebhookSettings> webhook) {
  public static final String WEBHOOK = "Webhook";
  public static final List<String> TYPES = List.of("Node", "RBAC", "ABAC", WEBHOOK, "AlwaysAllow", "AlwaysDeny");

  /** Fails if no authorizer of the type can be created. */
  public static void check(String type, boolean hasPolicyFile) throws IOException {
    if (!TYPES.contains(type)) {
      throw new IOException("--authorization-mode=" + type + " is unknown; valid modes: " + String.join(", ", TYPES));
    }
    if (type.equals("ABAC") && !hasPolicyFile) {
      throw new IOException("--authorization-mode=ABAC needs a policy: set --authorization-policy-file");
    }
  }
}
