package dev.keelson.orchestrator.cel;

import dev.keelson.orchestrator.cel.type.Declared;

/** The CEL variable {@code authorizer}, for one user. Called on the thread that evaluates the expression. */
public interface Authority {
  /** The CEL type of the variable. */
  Declared TYPE = Declared.opaque("kubernetes.authorization.Authorizer");

  Authority as(String namespace, String name);

  Ruling decide(String path, String verb);

  Ruling decide(Aim aim, String verb);

  /** {@code authorizer.path(path)}. */
  record Path(Authority authority, String path) {}

  /** {@code authorizer.group(group)}. */
  record Group(Authority authority, String group) {}

  /**
   * The target of a resource check: {@code authorizer.group(group).resource(resource)} and so on.
   *
   * @param fields a field selector; may be empty
   */
  record Aim(Authority authority, String group, String resource, String subresource, String namespace, String name,
      String fields) {
    /** The CEL type of the variable {@code authorizer.requestResource}. */
    public static final Declared TYPE = Declared.opaque("kubernetes.authorization.ResourceCheck");

    Aim subresource(String other) {
      return new Aim(authority, group, resource, other, namespace, name, fields);
    }

    Aim namespace(String other) {
      return new Aim(authority, group, resource, subresource, other, name, fields);
    }

    Aim name(String other) {
      return new Aim(authority, group, resource, subresource, namespace, other, fields);
    }

    Aim fields(String other) {
      return new Aim(authority, group, resource, subresource, namespace, name, other);
    }
  }

  /** The decision of the authorizers. {@code error} is empty unless one of them failed. */
  record Ruling(boolean allowed, String reason, String error) {}
}
