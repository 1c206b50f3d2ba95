package dev.keelson.orchestrator.authz;

import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.util.List;

/** Allows everything to the group system:masters, so that an administrator cannot lose access by a wrong rule. */
public final class MastersAuthorizer implements Authorizer {
  @Override
  public Decision decide(Attributes attributes) {
    return attributes.user().isIn(Names.MASTERS) ? Decision.allow("") : Decision.noOpinion();
  }

  /** Lists no rules, as in Kubernetes. With RBAC, the group's binding to cluster-admin is listed anyway. */
  @Override
  public UserRules rules(User user, String namespace) {
    return new UserRules(List.of(), "");
  }
}
