package dev.keelson.orchestrator.session;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.console.SecurityHeaders;
import dev.keelson.orchestrator.authn.Credential;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.User;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** One-time tickets, by which a command or the OIDC login passes a credential to the console's page. */
record Tickets(StoredLogins stored, CookieSessions sessions) {
  /**
   * Issues a ticket, but only to a caller that presented the user's own credential. Sessions, impersonation and front
   * proxies have none, so they cannot obtain access that outlasts their own.
   */
  void issue(ApiCall call) {
    var http = call.http();
    var credential = Credential.of(http);
    // A client of kubectl proxy may use its credential, but must not obtain a session with it.
    if (http.header("origin").isPresent() || http.header("x-forwarded-for").isPresent()) {
      throw refusal("a request from a browser or through a proxy");
    }
    if (sessions.user(credential).filter(call.user()::equals).isEmpty()) {
      throw refusal("a console session, an impersonated user or the user of a front proxy");
    }
    var document = JsonNodeFactory.instance.objectNode().put("ticket", create(call.user(), credential))
        .put("user", call.user().name()).put("expiresInSeconds", Limits.TICKET_LIFETIME.toSeconds());
    call.replyAsIs(201, "application/json", document.toString().getBytes(StandardCharsets.UTF_8),
        SecurityHeaders.data());
  }

  String create(User user, Credential credential) {
    return stored.create(user, credential, "").text();
  }

  Optional<Login> redeem(String ticket) {
    return Handle.parse(ticket).flatMap(stored::remove);
  }

  private static Refusal refusal(String caller) {
    return new Refusal(Reason.FORBIDDEN, "forbidden: " + caller + " cannot create a login link: connect directly with"
        + " the user's own certificate or token, or paste a token into the console");
  }
}
