package dev.keelson.orchestrator.authz;

import dev.keelson.orchestrator.user.User;
import java.util.ArrayList;
import java.util.List;

/** Several authorizers in order ({@code --authorization-mode}): the first one that allows or denies decides. */
public final class AuthorizerChain implements Authorizer {
  private final List<Authorizer> authorizers;

  public AuthorizerChain(List<Authorizer> authorizers) {
    this.authorizers = List.copyOf(authorizers);
  }

  @Override
  public Decision decide(Attributes attributes) {
    var reasons = new ArrayList<String>(0);
    var errors = new ArrayList<String>(0);
    for (var authorizer : authorizers) {
      var decision = authorizer.decide(attributes);
      if (decision.isAllowed() || decision.isDenied()) {
        return decision;
      }
      if (!decision.reason().isEmpty()) {
        reasons.add(decision.reason());
      }
      if (!decision.error().isEmpty()) {
        errors.add(decision.error());
      }
    }
    return Decision.noOpinion(String.join("\n", reasons)).withError(String.join("; ", errors));
  }

  @Override
  public UserRules rules(User user, String namespace) {
    return authorizers.stream().map(one -> one.rules(user, namespace)).reduce(UserRules::and)
        .orElse(new UserRules(List.of(), ""));
  }
}
