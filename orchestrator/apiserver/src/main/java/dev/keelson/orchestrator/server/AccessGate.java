package dev.keelson.orchestrator.server;

import dev.keelson.console.CsrfCheck;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.authn.Authentication;
import dev.keelson.orchestrator.authn.Impersonation;
import dev.keelson.orchestrator.authn.LockOuts;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.ConstrainedImpersonation;
import dev.keelson.orchestrator.authz.ConstrainedImpersonation.Granted;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.request.Query;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.session.ConsoleLogin;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;
import java.util.Optional;

/** Authenticates and authorizes requests, on the request's thread. */
final class AccessGate {
  /** Bound while the objects that tokens depend on must be read from the store. */
  static final ScopedValue<Boolean> UNCACHED = ScopedValue.newInstance();

  private final Authentication authentication;
  private final Optional<ConsoleLogin> console;
  private final Access access;
  private final ProgramRoutes routes;
  private final Release release;
  private final AccessCaches caches;
  private final LockOuts lockOuts;

  AccessGate(Authentication authentication, Optional<ConsoleLogin> console, Access access, ProgramRoutes routes,
      Release release, AccessCaches caches, LockOuts lockOuts) {
    this.authentication = authentication;
    this.console = console;
    this.access = access;
    this.routes = routes;
    this.release = release;
    this.caches = caches;
    this.lockOuts = lockOuts;
  }

  /**
   * Returns the user, after impersonation.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 401, or 403 if impersonation is not allowed
   */
  User authenticate(HttpCall call, RequestInfo info) {
    var actor = console.isPresent() ? console.get().authenticate(call, info) : authentication.authenticate(call);
    AuditContext.current().authenticated(actor);
    lockOuts.admit(actor, call);
    return Impersonation.of(call).map(wanted -> impersonate(attributes(actor, call, info), info, wanted)).orElse(actor);
  }

  private User impersonate(Attributes request, RequestInfo info, Impersonation wanted) {
    // The program's routes read and write many kinds of objects, which one permission on a path cannot limit.
    boolean mayConstrain =
        release.has(Feature.CONSTRAINED_IMPERSONATION) && !info.path().startsWith(ProgramRoutes.PREFIX);
    var granted =
        mayConstrain ? new ConstrainedImpersonation(access).grant(request, wanted) : Optional.<Granted>empty();
    var user = granted.map(Granted::user).orElseGet(() -> access.impersonate(request.user(), wanted));
    AuditContext.current().impersonated(user, granted.map(Granted::constraint).orElse(""));
    return user;
  }

  private static Attributes attributes(User user, HttpCall call, RequestInfo info) {
    return Attributes.of(user, info, Query.of(call).text("fieldSelector"));
  }

  /** Whether the caches that {@link #authenticate} reads are known to be recent. */
  boolean isCurrent() {
    return caches.areCurrent();
  }

  /**
   * Blocks a request that needs the store until the RBAC caches are current enough for {@link #authorize}.
   *
   * @param wasCurrent {@link #isCurrent} before the request was authenticated
   * @throws dev.keelson.orchestrator.status.Refusal the store's error, or as the other methods do
   */
  void catchUp(ApiCall call, boolean wasCurrent) {
    if (call.http() instanceof LocalCall || !caches.needsCurrentCaches(call)) {
      return;
    }
    var user = call.user();
    boolean impersonated = !wasCurrent && Impersonation.of(call.http()).isPresent();
    if (user.isIn(Names.MASTERS) && !impersonated) {
      return;
    }
    if (!user.isAuthenticated()) {
      authorize(user, call.http(), call.info()); // so that anonymous users cause no requests to the store
    }
    caches.awaitRoles();
    if (!wasCurrent && (impersonated || user.isIn(Names.SERVICE_ACCOUNTS) || user.isIn(Names.BOOTSTRAPPERS))) {
      ScopedValue.where(UNCACHED, true).run(() -> {
        if (!authenticate(call.http(), call.info()).equals(user)) {
          throw Refusals.unauthorized();
        }
      });
    }
  }

  /**
   * Checks that the user may make this request.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 403
   */
  void authorize(User user, HttpCall call, RequestInfo info) {
    if (console.isPresent() && ConsoleLogin.isLoginPath(info.path())) {
      AuditContext.current().authorized(true, "logging in to the console needs no permission");
      return;
    }
    rejectCrossOrigin(call, info);
    if (routes.isSelfAuthorizing(call.method(), info.path()) && user.isAuthenticated()) {
      AuditContext.current().authorized(true, "the route checks permissions itself");
      return;
    }
    var request = attributes(user, call, info);
    require(request);
    request.implied(release).ifPresent(this::require);
  }

  private void require(Attributes wanted) {
    access.require(wanted, decision -> AuditContext.current().authorized(decision.isAllowed(), decision.reason()));
  }

  /**
   * Rejects cross-origin writes to the program's routes. {@code kubectl proxy} adds its credentials to any web page's
   * requests, and unlike resources, some routes accept media types that other origins can send.
   */
  private static void rejectCrossOrigin(HttpCall call, RequestInfo info) {
    if (info.path().startsWith(ProgramRoutes.PREFIX) && call.header("origin").isPresent() && CsrfCheck.isUnsafe(call)
        && call.header(CsrfCheck.HEADER).isEmpty()) {
      ConsoleLogin.requireConsoleRequest(call);
    }
  }
}
