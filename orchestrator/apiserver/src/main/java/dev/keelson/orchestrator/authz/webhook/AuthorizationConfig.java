package dev.keelson.orchestrator.authz.webhook;

import dev.keelson.base.Causes;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.config.ConfigExpression;
import dev.keelson.orchestrator.config.ConfigNode;
import dev.keelson.orchestrator.webhook.HttpEndpoint;
import dev.keelson.orchestrator.webhook.ReviewClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads and validates the file of {@code --authorization-config}. */
public final class AuthorizationConfig {
  private static final int CONDITIONS_MAX = 64;

  private AuthorizationConfig() {}

  /** Reads the file and the kubeconfig files that it names. */
  public static List<AuthorizerEntry> read(TextFile file) throws IOException {
    return ConfigNode.read(file, "AuthorizationConfiguration", List.of("v1", "v1beta1", "v1alpha1"), root -> {
      var nodes = root.fields("apiVersion", "kind", "authorizers").get("authorizers").items();
      if (nodes.isEmpty()) {
        throw root.get("authorizers").required("list at least one, usually Node and RBAC");
      }
      var entries = nodes.stream().map(AuthorizationConfig::entry).toList();
      ConfigNode.requireDistinct(nodes.stream().map(node -> node.get("name")));
      ConfigNode.requireDistinct(
          nodes.stream().map(node -> node.get("type")).filter(type -> !type.text().equals(AuthorizerEntry.WEBHOOK)));
      return entries;
    });
  }

  private static AuthorizerEntry entry(ConfigNode node) {
    var type = node.fields("type", "name", "webhook").get("type").oneOf(AuthorizerEntry.TYPES);
    var name = node.get("name").requiredText();
    if (!dev.keelson.orchestrator.value.Names.subdomainErrors(name).isEmpty()) {
      throw node.get("name").invalid("use lowercase letters, digits, '-' and '.'");
    }
    if (!type.equals(AuthorizerEntry.WEBHOOK)) {
      node.get("webhook").requireUnset("applies only to the type Webhook");
      return new AuthorizerEntry(type, name, Optional.empty());
    }
    return new AuthorizerEntry(type, name, Optional.of(webhook(node.get("webhook"))));
  }

  private static WebhookSettings webhook(ConfigNode node) {
    var timeout = node.fields("timeout", "authorizedTTL", "unauthorizedTTL", "cacheAuthorizedRequests",
        "cacheUnauthorizedRequests", "subjectAccessReviewVersion", "matchConditionSubjectAccessReviewVersion",
        "failurePolicy", "connectionInfo", "matchConditions").get("timeout");
    if (timeout.duration().isZero() || timeout.duration().compareTo(ReviewClient.TIMEOUT_MAX) > 0) {
      throw timeout.required("give a duration above 0s and of at most 30s");
    }
    var version = node.get("subjectAccessReviewVersion").oneOf(WebhookSettings.VERSIONS);
    boolean denies = node.get("failurePolicy").oneOf(List.of("NoOpinion", "Deny")).equals("Deny");
    return new WebhookSettings(endpoint(node.get("connectionInfo")), version, timeout.duration(),
        ttl(node.get("authorizedTTL"), node.get("cacheAuthorizedRequests"), Duration.ofMinutes(5)),
        ttl(node.get("unauthorizedTTL"), node.get("cacheUnauthorizedRequests"), Duration.ofSeconds(30)), denies,
        conditions(node));
  }

  /** As in kube-apiserver, 0s means the default. */
  private static Duration ttl(ConfigNode ttl, ConfigNode isCached, Duration otherwise) {
    var duration = ttl.duration().isZero() ? otherwise : ttl.duration();
    return isCached.flag(true) ? duration : Duration.ZERO;
  }

  private static HttpEndpoint endpoint(ConfigNode node) {
    var _ = node.fields("type", "kubeConfigFile").get("type").oneOf(List.of("KubeConfigFile"));
    var file = node.get("kubeConfigFile");
    if (!file.requiredText().startsWith("/")) {
      throw file.invalid("must be an absolute path");
    }
    try {
      return HttpEndpoint.read(Path.of(file.text()));
    } catch (IOException unusable) {
      throw file.invalid(Causes.of(unusable));
    }
  }

  private static List<ConfigExpression> conditions(ConfigNode webhook) {
    var nodes = webhook.get("matchConditions").items(CONDITIONS_MAX).stream()
        .map(node -> node.fields("expression").get("expression")).toList();
    var version = webhook.get("matchConditionSubjectAccessReviewVersion");
    if (!nodes.isEmpty() || !version.text().isEmpty()) {
      var _ = version.oneOf(List.of("v1"));
    }
    ConfigNode.requireDistinct(nodes.stream());
    return nodes.stream().map(node -> ConfigExpression.compile(node, ReviewSpec.language(), "bool")).toList();
  }
}
