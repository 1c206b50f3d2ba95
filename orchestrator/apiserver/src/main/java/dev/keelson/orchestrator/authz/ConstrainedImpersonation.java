package dev.keelson.orchestrator.authz;

import dev.keelson.orchestrator.authn.Impersonation;
import dev.keelson.orchestrator.authn.ServiceAccountTokens;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.Names.ServiceAccount;
import dev.keelson.orchestrator.user.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Impersonation that is allowed only for certain requests. The actor needs {@code impersonate:MODE} on the identity,
 * and {@code impersonate-on:MODE:VERB} on the object of the request.
 */
public final class ConstrainedImpersonation {
  private static final String GROUP = "authentication.k8s.io";
  private static final Pattern EXTRA_KEY = Pattern.compile("[a-z0-9][a-z0-9.-]*/\\S+");

  private final Access access;

  /** The impersonated user, and the verb that allowed the impersonation. */
  public record Granted(User user, String constraint) {}

  /** One part of an identity, as RBAC names it. */
  private record Part(String resource, String namespace, String name) {}

  private record Mode(String name, List<Part> parts, User user) {}

  public ConstrainedImpersonation(Access access) {
    this.access = access;
  }

  /** Returns the grant of the first mode that allows the impersonation. The user of {@code request} is the actor. */
  public Optional<Granted> grant(Attributes request, Impersonation wanted) {
    return modes(request.user(), wanted).stream().filter(mode -> allows(mode, request)).findFirst()
        .map(mode -> new Granted(mode.user(), "impersonate:" + mode.name()));
  }

  private boolean allows(Mode mode, Attributes request) {
    return access.allows(request.withVerb("impersonate-on:" + mode.name() + ":" + request.verb()))
        && mode.parts().stream().allMatch(part -> access.allows(Attributes.ofResource(
            request.user(), "impersonate:" + mode.name(), GROUP, part.resource(), part.namespace(), part.name())));
  }

  /** Nodes and service accounts have fixed groups, so only their name may be given. */
  private static List<Mode> modes(User actor, Impersonation wanted) {
    boolean isNameOnly = wanted.uid().isEmpty() && wanted.groups().isEmpty() && wanted.extra().isEmpty();
    if (wanted.name().startsWith(Names.NODE_PREFIX)) {
      return isNameOnly ? nodeModes(actor, wanted.name()) : List.of();
    }
    var account = ServiceAccount.of(wanted.name());
    if (account.isPresent()) {
      var part = new Part("serviceaccounts", account.get().namespace(), account.get().name());
      return isNameOnly ? List.of(new Mode("serviceaccount", List.of(part), wanted.user())) : List.of();
    }
    return isOrdinary(wanted) ? List.of(new Mode("user-info", parts(wanted), wanted.user())) : List.of();
  }

  private static List<Mode> nodeModes(User actor, String name) {
    var node = name.substring(Names.NODE_PREFIX.length());
    var user = new User(name, "", List.of(Names.NODES, Names.AUTHENTICATED), Map.of());
    var modes = new ArrayList<Mode>();
    if (ServiceAccount.of(actor.name()).isPresent()
        && List.of(node).equals(actor.extra().get(ServiceAccountTokens.NODE_NAME))) {
      modes.add(new Mode("associated-node", List.of(new Part("nodes", "", "*")), user));
    }
    if (!node.isEmpty()) {
      modes.add(new Mode("arbitrary-node", List.of(new Part("nodes", "", node)), user));
    }
    return modes;
  }

  private static boolean isOrdinary(Impersonation wanted) {
    return !wanted.groups().contains(Names.MASTERS) && !wanted.groups().contains("")
        && wanted.extra().entrySet().stream()
            .allMatch(extra -> EXTRA_KEY.matcher(extra.getKey()).matches() && !extra.getValue().contains(""));
  }

  private static List<Part> parts(Impersonation wanted) {
    var parts = new ArrayList<>(List.of(new Part("users", "", wanted.name())));
    if (!wanted.uid().isEmpty()) {
      parts.add(new Part("uids", "", wanted.uid()));
    }
    wanted.groups().forEach(group -> parts.add(new Part("groups", "", group)));
    wanted.extra().forEach(
        (key, values) -> values.forEach(value -> parts.add(new Part("userextras/" + key, "", value))));
    return parts;
  }
}
