package dev.keelson.orchestrator.controller.bootstrap;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Times;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** A bootstrap token in a secret of kube-system. */
record BootstrapToken(Secret secret) {
  static final String NAMESPACE = "kube-system";

  private static final String TYPE = "bootstrap.kubernetes.io/token";
  private static final String NAME_PREFIX = "bootstrap-token-";

  static Stream<BootstrapToken> all(Lister<Secret> secrets) {
    return secrets.inNamespace(NAMESPACE).stream().flatMap(secret -> of(secret).stream());
  }

  static Optional<BootstrapToken> of(Secret secret) {
    return secret.type().equals(TYPE) && secret.namespace().equals(NAMESPACE)
        ? Optional.of(new BootstrapToken(secret)) : Optional.empty();
  }

  private String data(String name) {
    try {
      return new String(secret.data().getOrZero(name), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException invalidBase64) {
      return "";
    }
  }

  String id() {
    return data("token-id");
  }

  String key() {
    return data("token-secret");
  }

  /** Returns the expiration; empty for never. For safety, an unparsable time counts as expired. */
  Optional<Instant> expiration() {
    var text = data("expiration");
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(Times.parse(text));
    } catch (DateTimeException | InvalidValue unreadable) {
      return Optional.of(Instant.EPOCH);
    }
  }

  /** Whether the ConfigMap {@code cluster-info} is to be signed with it now. */
  boolean canSign(Instant now) {
    return data("usage-bootstrap-signing").equals("true") && !id().isEmpty() && !key().isEmpty()
        && secret.name().equals(NAME_PREFIX + id()) && expiration().map(now::isBefore).orElse(true);
  }
}
