package dev.keelson.orchestrator.cel;

import dev.cel.common.types.SimpleType;
import dev.keelson.orchestrator.cel.Authority.Aim;
import dev.keelson.orchestrator.cel.Authority.Group;
import dev.keelson.orchestrator.cel.Authority.Path;
import dev.keelson.orchestrator.cel.Authority.Ruling;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import dev.keelson.orchestrator.cel.type.Declared;
import dev.keelson.orchestrator.value.Names;

/** Functions for authorization checks (apiserver's cel/library/authz). */
final class AuthorityFunctions {
  private static final ValueType<Authority> SELF = new ValueType<>(Authority.TYPE.type(), Authority.class);
  private static final ValueType<Aim> AIM = new ValueType<>(Aim.TYPE.type(), Aim.class);
  private static final ValueType<Path> PATH = type("PathCheck", Path.class);
  private static final ValueType<Group> GROUP = type("GroupCheck", Group.class);
  private static final ValueType<Ruling> RULING = type("Decision", Ruling.class);
  private static final ValueType<String> TEXT = new ValueType<>(SimpleType.STRING, String.class);

  private AuthorityFunctions() {}

  private static <T> ValueType<T> type(String name, Class<T> java) {
    return new ValueType<>(Declared.opaque("kubernetes.authorization." + name).type(), java);
  }

  static void add(Functions functions) {
    functions
        .member("path", PATH.type(), SELF, TEXT, (self, path) -> new Path(self, given("path", path)))
        .member("group", GROUP.type(), SELF, TEXT, Group::new)
        .member("serviceAccount", SELF.type(), SELF, TEXT, TEXT, AuthorityFunctions::account)
        .member("resource", AIM.type(), GROUP, TEXT, (group, resource) ->
            new Aim(group.authority(), group.group(), given("resource", resource), "", "", "", ""))
        .member("subresource", AIM.type(), AIM, TEXT, Aim::subresource)
        .member("namespace", AIM.type(), AIM, TEXT, Aim::namespace)
        .member("name", AIM.type(), AIM, TEXT, Aim::name)
        .member("fieldSelector", AIM.type(), AIM, TEXT, Aim::fields)
        // Label selectors are not passed to authorizers, so the request only looks broader.
        .member("labelSelector", AIM.type(), AIM, TEXT, (aim, _) -> aim)
        .member("check", RULING.type(), PATH, TEXT, (path, verb) -> path.authority().decide(path.path(), verb))
        .member("check", RULING.type(), AIM, TEXT, (aim, verb) -> aim.authority().decide(aim, verb))
        .member("allowed", SimpleType.BOOL, RULING, Ruling::allowed)
        .member("reason", SimpleType.STRING, RULING, Ruling::reason)
        .member("errored", SimpleType.BOOL, RULING, ruling -> !ruling.error().isEmpty())
        .member("error", SimpleType.STRING, RULING, Ruling::error);
  }

  private static String given(String what, String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException(what + " must not be empty");
    }
    return text;
  }

  private static Authority account(Authority self, String namespace, String name) {
    if (!Names.subdomain(name).isEmpty()) {
      throw new IllegalArgumentException("Invalid service account name");
    }
    if (!Names.label(namespace).isEmpty()) {
      throw new IllegalArgumentException("Invalid service account namespace");
    }
    return self.as(namespace, name);
  }
}
