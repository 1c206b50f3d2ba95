package dev.keelson.orchestrator.admission.match;

import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.cel.Authority;
import dev.keelson.orchestrator.user.Names.ServiceAccount;
import dev.keelson.orchestrator.user.User;
import java.util.Map;

/** Implements the CEL variable {@code authorizer} with the server's authorizers. */
record RequestAuthority(User user, Authorizer authorizer) implements Authority {
  @Override
  public Authority as(String namespace, String name) {
    var account = new ServiceAccount(namespace, name);
    return new RequestAuthority(new User(account.user(), "", account.groups(), Map.of()), authorizer);
  }

  @Override
  public Ruling decide(String path, String verb) {
    return ruling(Attributes.ofPath(user, verb, path));
  }

  @Override
  public Ruling decide(Aim aim, String verb) {
    return ruling(new Attributes(user, verb, aim.group(), "*", aim.resource(), aim.subresource(), aim.namespace(),
        aim.name(), "", Attributes.selected(aim.fields())));
  }

  private Ruling ruling(Attributes attributes) {
    var decision = authorizer.decide(attributes);
    return new Ruling(decision.isAllowed(), decision.reason(), decision.error());
  }
}
