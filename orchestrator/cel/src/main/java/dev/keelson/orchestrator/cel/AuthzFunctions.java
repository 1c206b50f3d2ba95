package dev.keelson.orchestrator.cel;

import dev.cel.common.types.SimpleType;
import dev.keelson.orchestrator.cel.CelAuthorizer.Decision;
import dev.keelson.orchestrator.cel.CelAuthorizer.Group;
import dev.keelson.orchestrator.cel.CelAuthorizer.Path;
import dev.keelson.orchestrator.cel.CelAuthorizer.ResourceCheck;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import dev.keelson.orchestrator.cel.type.DeclType;
import dev.keelson.orchestrator.value.Names;

/** Functions for authorization checks (apiserver's cel/library/authz). */
final class AuthzFunctions {
  private static final ValueType<CelAuthorizer> SELF = new ValueType<>(CelAuthorizer.TYPE.type(), CelAuthorizer.class);
  private static final ValueType<ResourceCheck> CHECK = new ValueType<>(ResourceCheck.TYPE.type(), ResourceCheck.class);
  private static final ValueType<Path> PATH = type("PathCheck", Path.class);
  private static final ValueType<Group> GROUP = type("GroupCheck", Group.class);
  private static final ValueType<Decision> DECISION = type("Decision", Decision.class);
  private static final ValueType<String> TEXT = new ValueType<>(SimpleType.STRING, String.class);

  private AuthzFunctions() {}

  private static <T> ValueType<T> type(String name, Class<T> java) {
    return new ValueType<>(DeclType.opaque("kubernetes.authorization." + name).type(), java);
  }

  static void add(Functions functions) {
    functions
        .member("path", PATH.type(), SELF, TEXT, (self, path) -> new Path(self, requireNonBlank("path", path)))
        .member("group", GROUP.type(), SELF, TEXT, Group::new)
        .member("serviceAccount", SELF.type(), SELF, TEXT, TEXT, AuthzFunctions::account)
        .member("resource", CHECK.type(), GROUP, TEXT, (group, resource) ->
            new ResourceCheck(group.authority(), group.group(), requireNonBlank("resource", resource), "", "", "", ""))
        .member("subresource", CHECK.type(), CHECK, TEXT, ResourceCheck::subresource)
        .member("namespace", CHECK.type(), CHECK, TEXT, ResourceCheck::namespace)
        .member("name", CHECK.type(), CHECK, TEXT, ResourceCheck::name)
        .member("fieldSelector", CHECK.type(), CHECK, TEXT, ResourceCheck::fields)
        // Label selectors are not passed to authorizers, so the request only looks broader.
        .member("labelSelector", CHECK.type(), CHECK, TEXT, (check, _) -> check)
        .member("check", DECISION.type(), PATH, TEXT, (path, verb) -> path.authority().decide(path.path(), verb))
        .member("check", DECISION.type(), CHECK, TEXT, (check, verb) -> check.authority().decide(check, verb))
        .member("allowed", SimpleType.BOOL, DECISION, Decision::allowed)
        .member("reason", SimpleType.STRING, DECISION, Decision::reason)
        .member("errored", SimpleType.BOOL, DECISION, decision -> !decision.error().isEmpty())
        .member("error", SimpleType.STRING, DECISION, Decision::error);
  }

  private static String requireNonBlank(String what, String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException(what + " must not be empty");
    }
    return text;
  }

  private static CelAuthorizer account(CelAuthorizer self, String namespace, String name) {
    if (!Names.subdomainErrors(name).isEmpty()) {
      throw new IllegalArgumentException("Invalid service account name");
    }
    if (!Names.labelErrors(namespace).isEmpty()) {
      throw new IllegalArgumentException("Invalid service account namespace");
    }
    return self.forServiceAccount(namespace, name);
  }
}
