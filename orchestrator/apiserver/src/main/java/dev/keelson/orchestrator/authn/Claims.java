package dev.keelson.orchestrator.authn;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Kubernetes' own claims in a service account token. */
record Claims(Map<?, ?> fields) {
  static final String KUBERNETES = "kubernetes.io";

  record Reference(String name, String uid) {}

  static Claims of(@Nullable Object claim) {
    return new Claims(claim instanceof Map<?, ?> fields ? fields : Map.of());
  }

  /** Returns a string claim; empty if it is missing or not a string. */
  String text(String name) {
    return fields.get(name) instanceof String text ? text : "";
  }

  Optional<Reference> named(String name) {
    if (!(fields.get(name) instanceof Map<?, ?> reference)) {
      return Optional.empty();
    }
    var claims = new Claims(reference);
    return Optional.of(new Reference(claims.text("name"), claims.text("uid")));
  }
}
