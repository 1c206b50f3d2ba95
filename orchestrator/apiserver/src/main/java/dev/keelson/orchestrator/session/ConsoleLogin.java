package dev.keelson.orchestrator.session;

import dev.keelson.console.ConsoleFiles;
import dev.keelson.console.CsrfCheck;
import dev.keelson.orchestrator.authn.Authentication;
import dev.keelson.orchestrator.authn.Credential;
import dev.keelson.orchestrator.authn.oidc.CodeFlow;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Serves the console's login routes, and authenticates requests by session cookie. Thread-safe; calls may block. */
public final class ConsoleLogin {
  /** The path at which an authenticated client creates a one-time ticket. */
  public static final String TICKETS_PATH = "/keelson/v1/console/tickets";

  private static final String SESSION = ConsoleFiles.ROOT + "session";
  private static final Set<String> PATHS = Set.of(SESSION, OidcLogin.START, OidcLogin.CALLBACK);

  private final Authentication authentication;
  private final CookieSessions sessions;
  private final Tickets tickets;
  private final OidcLogin oidc;
  private final ConsoleSessionHandler sessionHandler;

  /**
   * Reads nothing from the store before the first request.
   *
   * @param provider empty while no OIDC issuer is configured
   * @param servers the URL of the console on each server
   */
  public ConsoleLogin(ConsoleSettings settings, ObjectStore store, Authentication authentication,
      Supplier<Optional<CodeFlow>> provider, Supplier<List<String>> servers, InstantSource clock, SecureRandom random) {
    this.authentication = authentication;
    this.sessions = new CookieSessions(
        new Sessions(new StoredLogins(store, "sessions", Limits.SESSION_LIFETIME, clock, random)), authentication);
    this.tickets = new Tickets(new StoredLogins(store, "tickets", Limits.TICKET_LIFETIME, clock, random), sessions);
    this.oidc = new OidcLogin(provider, settings, authentication, tickets, clock, random);
    this.sessionHandler = new ConsoleSessionHandler(sessions, tickets, oidc, servers, clock);
  }

  /** Whether the path is a login route. These need no permission, and no credentials. */
  public static boolean isLoginPath(String path) {
    return PATHS.contains(path);
  }

  /** Like {@link Authentication#authenticate}, but also accepts a session if there is no certificate or token. */
  public User authenticate(HttpCall call, RequestInfo info) {
    try {
      return usesSession(call, info) ? sessions.user(call).orElseThrow(Refusals::unauthorized)
          : authentication.authenticate(call);
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.UNAUTHORIZED && isLoginPath(info.path())) {
        return User.ANONYMOUS;
      }
      throw refusal;
    }
  }

  /** Also true for console requests without a cookie: they need 401, which triggers a login, rather than 403. */
  private static boolean usesSession(HttpCall call, RequestInfo info) {
    boolean hasCookie = CookieSessions.COOKIE.read(call).isPresent();
    if ((!hasCookie && call.header(CsrfCheck.HEADER).isEmpty()) || !Credential.of(call).isEmpty()
        || info.target().filter(target -> target.subresource().equals("proxy")).isPresent()) {
      return false;
    }
    if (CsrfCheck.isUnsafe(call)) {
      requireConsoleRequest(call);
    }
    return CsrfCheck.problem(call).isEmpty();
  }

  /** Throws a refusal with status 403 unless the console's page has sent the request. */
  public static void requireConsoleRequest(HttpCall call) {
    CsrfCheck.problem(call).ifPresent(problem -> {
      throw new Refusal(Reason.FORBIDDEN, "forbidden: " + problem);
    });
  }

  /** Handles a request, or returns false if its path is not a login route. */
  public boolean tryServe(ApiCall call) {
    var path = call.info().path();
    if (path.equals(SESSION)) {
      sessionHandler.handle(call);
    } else if (isLoginPath(path)) {
      oidc.handle(call);
    }
    return isLoginPath(path);
  }

  /** Responds with a one-time ticket for the caller. */
  public void issueTicket(ApiCall call) {
    tickets.issue(call);
  }
}
