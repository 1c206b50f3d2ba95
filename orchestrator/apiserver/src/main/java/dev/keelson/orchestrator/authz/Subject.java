package dev.keelson.orchestrator.authz;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.user.Names.ServiceAccount;
import java.util.Optional;

/** A subject of a binding: a user, which may be a service account, or a group. */
record Subject(boolean group, String name) {
  static Subject user(String name) {
    return new Subject(false, name);
  }

  static Subject group(String name) {
    return new Subject(true, name);
  }

  /**
   * Empty for unknown kinds.
   *
   * @param here the binding's namespace, the default for service accounts
   */
  static Optional<Subject> of(JsonNode subject, String here) {
    var name = subject.path("name").asText();
    return switch (subject.path("kind").asText()) {
      case "User" -> Optional.of(user(name));
      case "Group" -> Optional.of(group(name));
      case "ServiceAccount" ->
          Optional.of(user(new ServiceAccount(namespace(subject, here), name).user()));
      default -> Optional.empty();
    };
  }

  private static String namespace(JsonNode subject, String here) {
    var own = subject.path("namespace").asText();
    return own.isEmpty() ? here : own;
  }

  static String text(JsonNode subject, String here) {
    var kind = subject.path("kind").asText();
    var name = subject.path("name").asText();
    return kind + " " + GoQuote.quote(
        kind.equals("ServiceAccount") ? name + "/" + namespace(subject, here) : name);
  }
}
