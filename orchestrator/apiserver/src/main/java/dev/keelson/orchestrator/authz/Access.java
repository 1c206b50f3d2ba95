package dev.keelson.orchestrator.authz;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.authn.Impersonation;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.util.function.Consumer;

/** Allows or rejects requests, with Kubernetes' messages. */
public final class Access {
  private static final String AUTHENTICATION = "authentication.k8s.io";

  private final Authorizer authorizer;

  public Access(Authorizer authorizer) {
    this.authorizer = authorizer;
  }

  /** Whether the request is allowed; false also if an authorizer failed. */
  public boolean allows(Attributes attributes) {
    return authorizer.decide(attributes).isAllowed();
  }

  /**
   * Requires that the request is allowed, and returns the decision.
   *
   * @throws Refusal 403
   */
  public Decision require(Attributes attributes) {
    return require(attributes, _ -> {});
  }

  /**
   * Like {@link #require(Attributes)}, but passes the decision to {@code observer} even if it is negative.
   *
   * @throws Refusal 403, or 500 if an authorizer failed and no other allows the request
   */
  public Decision require(Attributes attributes, Consumer<Decision> observer) {
    var decision = authorizer.decide(attributes);
    observer.accept(decision);
    if (!decision.isAllowed()) {
      throw decision.error().isEmpty() ? forbidden(attributes, decision.reason()) : Refusals.internal(decision.error());
    }
    return decision;
  }

  /**
   * Returns the impersonated user, if each part of the impersonation is allowed.
   *
   * @throws Refusal 403
   */
  public User impersonate(User actor, Impersonation wanted) {
    var account = Names.ServiceAccount.of(wanted.name());
    if (account.isPresent()) {
      requireImpersonation(actor, "", "serviceaccounts", account.get().namespace(), account.get().name());
    } else {
      requireImpersonation(actor, "", "users", "", wanted.name());
    }
    wanted.groups().forEach(group -> requireImpersonation(actor, "", "groups", "", group));
    wanted.extra().forEach((key, values) -> values.forEach(
        value -> requireImpersonation(actor, AUTHENTICATION, "userextras/" + key, "", value)));
    if (!wanted.uid().isEmpty()) {
      requireImpersonation(actor, AUTHENTICATION, "uids", "", wanted.uid());
    }
    return wanted.user();
  }

  private void requireImpersonation(User actor, String group, String resource, String namespace, String name) {
    require(Attributes.ofResource(actor, "impersonate", group, resource, namespace, name));
  }

  /** Creates the 403 error for a request. The reason may be empty. */
  public static Refusal forbidden(Attributes attributes, String reason) {
    var why = denialMessage(attributes) + (reason.isEmpty() ? "" : ": " + reason);
    return attributes.isResource()
        ? Refusals.forbidden(attributes.group(), attributes.resource(), attributes.name(), why)
        : new Refusal(Reason.FORBIDDEN, "forbidden: " + why, Details.NONE);
  }

  private static String denialMessage(Attributes attributes) {
    var user = "User " + GoQuote.quote(attributes.user().name()) + " cannot " + attributes.verb();
    if (!attributes.isResource()) {
      return user + " path " + GoQuote.quote(attributes.path());
    }
    var what = user + " resource " + GoQuote.quote(attributes.resourceAndSub())
        + " in API group " + GoQuote.quote(attributes.group());
    return attributes.namespace().isEmpty()
        ? what + " at the cluster scope"
        : what + " in the namespace " + GoQuote.quote(attributes.namespace());
  }
}
