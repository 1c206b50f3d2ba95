package dev.keelson.orchestrator.cel;

import dev.keelson.orchestrator.cel.type.Declared;

/** The variable {@code authorizer} of expressions, for one user. */
public interface Authority {
  /** Of the variable. */
  Declared TYPE = Declared.opaque("kubernetes.authorization.Authorizer");

  /** For a service account instead. */
  Authority as(String namespace, String name);

  /** May the user do this on a path that is no resource? */
  Ruling decide(String path, String verb);

  /** May the user do this with a resource? */
  Ruling decide(Aim aim, String verb);

  /** {@code authorizer.path(path)}. */
  record Path(Authority authority, String path) {}

  /** {@code authorizer.group(group)}. */
  record Group(Authority authority, String group) {}

  /**
   * A resource, or a part of it: {@code authorizer.group(group).resource(resource)} and so on.
   *
   * @param fields a selector, as lists have it; may be empty
   */
  record Aim(Authority authority, String group, String resource, String subresource, String namespace, String name,
      String fields) {
    /** Of the variable {@code authorizer.requestResource}. */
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

  /**
   * The decision of the authorizers.
   *
   * @param error why one of them failed; usually empty
   */
  record Ruling(boolean allowed, String reason, String error) {}
}
