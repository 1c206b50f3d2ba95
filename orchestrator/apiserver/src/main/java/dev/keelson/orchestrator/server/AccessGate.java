package dev.keelson.orchestrator.server;

import dev.keelson.console.RequestCheck;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.authn.Authentication;
import dev.keelson.orchestrator.authn.Impersonation;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.request.Query;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.session.ConsoleLogin;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;
import java.util.Optional;

/** Authenticates and authorizes requests. */
final class AccessGate implements Gate {
  private final Authentication authentication;
  private final Optional<ConsoleLogin> console;
  private final Access access;
  private final ProgramRoutes routes;

  AccessGate(Authentication authentication, Optional<ConsoleLogin> console, Access access, ProgramRoutes routes) {
    this.authentication = authentication;
    this.console = console;
    this.access = access;
    this.routes = routes;
  }

  @Override
  public User authenticate(HttpCall call, RequestInfo info) {
    var actor = console.isPresent() ? console.get().authenticate(call, info) : authentication.authenticate(call);
    AuditContext.current().authenticated(actor);
    var impersonated = Impersonation.of(call).map(wanted -> access.impersonate(actor, wanted));
    impersonated.ifPresent(AuditContext.current()::impersonated);
    return impersonated.orElse(actor);
  }

  @Override
  public void authorize(User user, HttpCall call, RequestInfo info) {
    if (console.isPresent() && ConsoleLogin.isLoginPath(info.path())) {
      AuditContext.current().authorized(true, "logging in to the console needs no permission");
      return;
    }
    refuseForeignPage(call, info);
    if (routes.isSelfAuthorizing(call.method(), info.path()) && user.isAuthenticated()) {
      AuditContext.current().authorized(true, "the route checks permissions itself");
      return;
    }
    access.require(Attributes.of(user, info, Query.of(call).text("fieldSelector")),
        decision -> AuditContext.current().authorized(decision.isAllowed(), decision.reason()));
  }

  /**
   * {@code kubectl proxy} adds its credentials to the requests of any web page. Unlike resources, the program's routes
   * do not all require a media type that a page of another origin is unable to send.
   */
  private static void refuseForeignPage(HttpCall call, RequestInfo info) {
    if (info.path().startsWith(ProgramRoutes.PREFIX) && call.header("origin").isPresent() && RequestCheck.isUnsafe(call)
        && call.header(RequestCheck.HEADER).isEmpty()) {
      ConsoleLogin.requireOwnPage(call);
    }
  }
}
