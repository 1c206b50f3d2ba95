package dev.keelson.orchestrator.admission.match;

import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.cel.CelAuthorizer;
import dev.keelson.orchestrator.user.Names.ServiceAccount;
import dev.keelson.orchestrator.user.User;
import java.util.Map;

/** Implements the CEL variable {@code authorizer} with the server's authorizers. */
record RequestCelAuthorizer(User user, Authorizer authorizer) implements CelAuthorizer {
  @Override
  public CelAuthorizer forServiceAccount(String namespace, String name) {
    var account = new ServiceAccount(namespace, name);
    return new RequestCelAuthorizer(new User(account.user(), "", account.groups(), Map.of()), authorizer);
  }

  @Override
  public Decision decide(String path, String verb) {
    return authorize(Attributes.ofPath(user, verb, path));
  }

  @Override
  public Decision decide(ResourceCheck check, String verb) {
    return authorize(new Attributes(user, verb, check.group(), "*", check.resource(), check.subresource(),
        check.namespace(),
        check.name(), "", Attributes.selected(check.fields())));
  }

  private Decision authorize(Attributes attributes) {
    var decision = authorizer.decide(attributes);
    return new Decision(decision.isAllowed(), decision.reason(), decision.error());
  }
}
