package dev.keelson.orchestrator.cel;

import dev.keelson.orchestrator.cel.type.DeclType;

/** The CEL variable {@code authorizer}, for one user. Called on the thread that evaluates the expression. */
public interface CelAuthorizer {
  /** The CEL type of the variable. */
  DeclType TYPE = DeclType.opaque("kubernetes.authorization.Authorizer");

  CelAuthorizer forServiceAccount(String namespace, String name);

  Decision decide(String path, String verb);

  Decision decide(ResourceCheck check, String verb);

  /** {@code authorizer.path(path)}. */
  record Path(CelAuthorizer authority, String path) {}

  /** {@code authorizer.group(group)}. */
  record Group(CelAuthorizer authority, String group) {}

  /**
   * The target of a resource check: {@code authorizer.group(group).resource(resource)} and so on.
   *
   * @param fields a field selector; may be empty
   */
  record ResourceCheck(CelAuthorizer authority, String group, String resource, String subresource, String namespace,
      String name, String fields) {
    /** The CEL type of the variable {@code authorizer.requestResource}. */
    public static final DeclType TYPE = DeclType.opaque("kubernetes.authorization.ResourceCheck");

    ResourceCheck subresource(String other) {
      return new ResourceCheck(authority, group, resource, other, namespace, name, fields);
    }

    ResourceCheck namespace(String other) {
      return new ResourceCheck(authority, group, resource, subresource, other, name, fields);
    }

    ResourceCheck name(String other) {
      return new ResourceCheck(authority, group, resource, subresource, namespace, other, fields);
    }

    ResourceCheck fields(String other) {
      return new ResourceCheck(authority, group, resource, subresource, namespace, name, other);
    }
  }

  /** The decision of the authorizers. {@code error} is empty unless one of them failed. */
  record Decision(boolean allowed, String reason, String error) {}
}
