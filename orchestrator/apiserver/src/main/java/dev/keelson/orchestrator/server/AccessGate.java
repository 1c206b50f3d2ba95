package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.authn.Authentication;
import dev.keelson.orchestrator.authn.Impersonation;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.request.Query;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;

/** Authenticates and authorizes requests. */
final class AccessGate implements Gate {
  private final Authentication authentication;
  private final Access access;
  private final ProgramRoutes routes;

  AccessGate(Authentication authentication, Access access, ProgramRoutes routes) {
    this.authentication = authentication;
    this.access = access;
    this.routes = routes;
  }

  @Override
  public User authenticate(HttpCall call, RequestInfo info) {
    var actor = authentication.authenticate(call);
    AuditContext.current().authenticated(actor);
    var impersonated = Impersonation.of(call).map(wanted -> access.impersonate(actor, wanted));
    impersonated.ifPresent(AuditContext.current()::impersonated);
    return impersonated.orElse(actor);
  }

  @Override
  public void authorize(User user, HttpCall call, RequestInfo info) {
    if (routes.isSelfAuthorizing(call.method(), info.path()) && user.groups().contains(Names.AUTHENTICATED)
        && !user.name().equals(User.ANONYMOUS.name())) {
      AuditContext.current().authorized(true, "the route checks permissions itself");
      return;
    }
    access.require(Attributes.of(user, info, Query.of(call).text("fieldSelector")),
        decision -> AuditContext.current().authorized(decision.isAllowed(), decision.reason()));
  }
}
