package dev.keelson.orchestrator.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.console.SecurityHeaders;
import dev.keelson.orchestrator.authn.Credential;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.Header;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/**
 * Serves {@code /ui/session}: reports the user, logs in and logs out.
 *
 * @param servers the URL of the console on each server
 * @param clock the time by which the page corrects the browser's clock, because HTTP/2 responses have no Date header
 */
record ConsoleSessionHandler(CookieSessions sessions, Tickets tickets, OidcLogin oidc, Supplier<List<String>> servers,
    InstantSource clock) {
  private static final ObjectMapper JSON = new ObjectMapper();

  void handle(ApiCall call) {
    switch (call.http().method()) {
      case "GET" -> reply(call, call.user());
      case "POST" -> logIn(call);
      case "DELETE" -> {
        ConsoleLogin.requireConsoleRequest(call.http());
        reply(call, hasOwnCredential(call) ? call.user() : User.ANONYMOUS, sessions.end(call.http()));
      }
      default -> throw Refusals.methodNotAllowed();
    }
  }

  private void logIn(ApiCall call) {
    ConsoleLogin.requireConsoleRequest(call.http());
    if (!Credential.of(call.http()).isEmpty()) {
      throw new Refusal(Reason.CONFLICT, "the browser or a proxy sends a certificate or a token, which takes precedence"
          + " over a session: open the console at the server's own address, without a client certificate");
    }
    var body = body(call);
    Credential credential;
    User user;
    if (body.path("ticket").isTextual()) {
      var login = tickets.redeem(body.path("ticket").asText()).orElseThrow(() ->
          unauthorized("this link has expired or was already used: run \"keelson console\" for a new one"));
      credential = login.credential();
      user = sessions.user(login).orElseThrow(() ->
          unauthorized("the credential that created this link is no longer valid"));
    } else if (body.path("token").isTextual()) {
      credential = Credential.ofToken(body.path("token").asText().strip());
      user = sessions.user(credential).orElseThrow(() ->
          unauthorized("the token is not valid: it may be incomplete, expired, or for another cluster"));
    } else {
      throw Refusals.badRequest("the body must be a JSON object with the string \"ticket\" or \"token\"");
    }
    reply(call, user, sessions.start(call.http(), user, credential));
  }

  private static JsonNode body(ApiCall call) {
    try {
      return JSON.readTree(call.http().body());
    } catch (IOException _) {
      return JSON.missingNode(); // the parser's message would quote the secret
    }
  }

  private void reply(ApiCall call, User user, Header... cookies) {
    var document = JSON.createObjectNode().put("mode", "cluster").putNull("user");
    var urls = document.putArray("servers");
    if (!user.name().equals(User.ANONYMOUS.name())) {
      user.groups().forEach(document.putObject("user").put("name", user.name()).putArray("groups")::add);
      servers.get().forEach(urls::add);
      document.put("time", Instant.ofEpochMilli(clock.millis()).toString());
    }
    var methods = document.putArray("methods");
    if (!hasOwnCredential(call)) {
      methods.add("token");
      if (oidc.isConfigured()) {
        methods.add("oidc");
      }
    }
    var headers = SecurityHeaders.data();
    headers.addAll(List.of(cookies));
    call.replyAsIs(200, "application/json", document.toString().getBytes(StandardCharsets.UTF_8), headers);
  }

  /** Whether the request has a credential, as through {@code kubectl proxy}. Such a user cannot log in or out. */
  private static boolean hasOwnCredential(ApiCall call) {
    return !Credential.of(call.http()).isEmpty() && !call.user().equals(User.ANONYMOUS);
  }

  private static Refusal unauthorized(String message) {
    return new Refusal(Reason.UNAUTHORIZED, message);
  }
}
