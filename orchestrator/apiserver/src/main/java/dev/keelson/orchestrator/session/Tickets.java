package dev.keelson.orchestrator.session;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.console.SecurityHeaders;
import dev.keelson.orchestrator.authn.Credential;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** One-time tickets, by which a command passes its credential to a browser. */
record Tickets(StoredLogins stored, CookieSessions sessions) {
  /**
   * Only for a caller who has presented a credential of that very user. A session, an impersonation and a front proxy
   * have none, so they cannot outlast what allowed them.
   */
  void issue(ApiCall call) {
    var http = call.http();
    var credential = Credential.of(http);
    // Whoever reaches kubectl proxy may use its credential, but must not take it away.
    if (http.header("origin").isPresent() || http.header("x-forwarded-for").isPresent()) {
      throw refusal("a request from a browser or through a proxy");
    }
    if (sessions.user(credential).filter(call.user()::equals).isEmpty()) {
      throw refusal("a console session, an impersonated user or the user of a front proxy");
    }
    var ticket = stored.create(call.user().name(), credential);
    var document = JsonNodeFactory.instance.objectNode().put("ticket", ticket.text()).put("user", call.user().name())
        .put("expiresInSeconds", Limits.TICKET_LIFETIME.toSeconds());
    call.replyAsIs(201, "application/json", document.toString().getBytes(StandardCharsets.UTF_8),
        SecurityHeaders.data());
  }

  Optional<Login> redeem(String ticket) {
    return Handle.parse(ticket).flatMap(stored::remove);
  }

  private static Refusal refusal(String caller) {
    return new Refusal(Reason.FORBIDDEN, "forbidden: " + caller + " cannot create a login link: connect directly with"
        + " the user's own certificate or token, or paste a token into the console");
  }
}
