package dev.keelson.orchestrator.authz;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.types.rbac.v1.Subject;
import dev.keelson.orchestrator.user.Names.ServiceAccount;
import java.util.Optional;

/** A subject of a binding: a user, which may be a service account, or a group. */
record Grantee(boolean group, String name) {
  static Grantee user(String name) {
    return new Grantee(false, name);
  }

  static Grantee group(String name) {
    return new Grantee(true, name);
  }

  /** Converts a subject; empty for an unknown kind. Service accounts default to the binding's namespace. */
  static Optional<Grantee> of(Subject subject, String bindingNamespace) {
    var name = subject.name();
    return switch (subject.kind()) {
      case "User" -> Optional.of(user(name));
      case "Group" -> Optional.of(group(name));
      case "ServiceAccount" ->
          Optional.of(user(new ServiceAccount(namespace(subject, bindingNamespace), name).user()));
      default -> Optional.empty();
    };
  }

  private static String namespace(Subject subject, String bindingNamespace) {
    var own = subject.namespace();
    return own.isEmpty() ? bindingNamespace : own;
  }

  static String text(Subject subject, String bindingNamespace) {
    var kind = subject.kind();
    var name = subject.name();
    return kind + " " + GoQuote.quote(
        kind.equals("ServiceAccount") ? name + "/" + namespace(subject, bindingNamespace) : name);
  }
}
