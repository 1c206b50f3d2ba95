package dev.keelson.orchestrator.session;

import dev.keelson.console.ConsoleCookie;
import dev.keelson.console.CsrfCheck;
import dev.keelson.console.PageKey;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.authn.Authentication;
import dev.keelson.orchestrator.authn.Credential;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.util.Optional;

/** Maps the session cookie to a session, and a session to its user. */
record CookieSessions(Sessions sessions, Authentication authentication) {
  static final ConsoleCookie COOKIE = ConsoleCookie.session("cluster");

  /** The audit annotation with the user who has logged in, since the request itself is anonymous. */
  private static final String LOGIN = "keelson.dev/console-login";

  /** Returns the user of a valid session, if any. The request must have passed the {@link CsrfCheck}. */
  Optional<User> user(HttpCall call) {
    return handle(call).flatMap(sessions::find).filter(login -> PageKey.matches(call, login.pageKey()))
        .flatMap(this::user);
  }

  /** Returns empty if the credential is no longer valid, or now belongs to another user name. */
  Optional<User> user(Login login) {
    return user(login.credential()).filter(user -> user.name().equals(login.user()));
  }

  Optional<User> user(Credential credential) {
    try {
      return authentication.verify(credential);
    } catch (BadCredentials _) {
      return Optional.empty();
    }
  }

  /** Replaces the browser's session, and returns the header that sets the cookie. */
  Header start(HttpCall call, User user, Credential credential) {
    handle(call).ifPresent(sessions::end);
    var handle = sessions.create(user, credential, PageKey.of(call));
    AuditContext.current().annotate(LOGIN, user.name());
    return COOKIE.set(call, handle.text(), Limits.SESSION_LIFETIME);
  }

  /** Returns the header that removes the cookie. */
  Header end(HttpCall call) {
    handle(call).ifPresent(sessions::end);
    return COOKIE.clear(call);
  }

  private static Optional<Handle> handle(HttpCall call) {
    return COOKIE.read(call).flatMap(Handle::parse);
  }
}
