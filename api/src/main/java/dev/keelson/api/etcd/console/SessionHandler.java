package dev.keelson.api.etcd.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.auth.Auth;
import dev.keelson.api.etcd.gateway.ErrorBody;
import dev.keelson.console.ConsoleCookie;
import dev.keelson.console.PageKey;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.store.auth.AuthState;
import io.grpc.Status;
import java.io.IOException;
import java.util.Optional;

/** Serves {@code /ui/session}, and finds the user of a request. Thread-safe. */
record SessionHandler(Auth auth, Sessions sessions) {
  private static final String MODE = "store";
  private static final ConsoleCookie COOKIE = ConsoleCookie.session(MODE);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int BODY_BYTES_MAX = 16 << 10;

  /** Returns the user of the session, or else of the client certificate; "" while authentication is disabled. */
  Optional<String> user(HttpCall call) {
    AuthState state = auth.logins().state();
    return state.enabled() ? sessionUser(call).or(() -> certificateUser(call, state)) : Optional.of("");
  }

  private Optional<String> sessionUser(HttpCall call) {
    return COOKIE.read(call)
        .flatMap(id -> sessions.user(id, key -> PageKey.matches(call, key), auth.logins().state()));
  }

  private Optional<String> certificateUser(HttpCall call, AuthState state) {
    return call.clientCertificates().stream().findFirst().flatMap(auth.rootCheck()::userOf)
        .filter(name -> state.users().containsKey(name));
  }

  void handle(HttpCall call) {
    var responses = new Responses(call);
    switch (call.method()) {
      case "GET" -> {
        var user = user(call);
        boolean byPassword = user.isEmpty() || user.equals(sessionUser(call));
        responses.sendJson(200, document(user, byPassword));
      }
      case "POST" -> logIn(call, responses);
      case "DELETE" -> {
        COOKIE.read(call).ifPresent(sessions::close);
        responses.sendJson(200, document(Optional.empty(), true), COOKIE.clear(call));
      }
      default -> responses.refuse(405, "the methods of a session are GET, POST and DELETE");
    }
  }

  private void logIn(HttpCall call, Responses responses) {
    JsonNode given = parse(call.body());
    if (!given.path("name").isTextual() || !given.path("password").isTextual()) {
      responses.refuse(400, "the body must be a JSON object with the \"name\" and \"password\" of an etcd user");
      return;
    }
    var verified = auth.logins().verify(given.path("name").asText(), given.path("password").asText());
    var _ = verified.whenComplete((user, failure) -> {
      if (failure == null) {
        COOKIE.read(call).ifPresent(sessions::close);
        responses.sendJson(200, document(Optional.of(user.name()), true),
            COOKIE.set(call, sessions.open(user, PageKey.of(call)), Sessions.LIFETIME));
      } else {
        refuse(Errors.status(failure), responses);
      }
    });
  }

  /** etcd reports a wrong password as INVALID_ARGUMENT, and a user without a password as UNKNOWN. */
  private static void refuse(Status status, Responses responses) {
    if (status.getCode() == Status.Code.INVALID_ARGUMENT || status.getCode() == Status.Code.UNKNOWN) {
      responses.refuse(401, "The user name or the password is wrong.");
    } else {
      responses.refuse(ErrorBody.httpStatus(status), String.valueOf(status.getDescription()));
    }
  }

  private static JsonNode parse(byte[] body) {
    try {
      return body.length > BODY_BYTES_MAX ? MissingNode.getInstance() : JSON.readTree(body);
    } catch (IOException _) {
      return MissingNode.getInstance();
    }
  }

  /**
   * @param byPassword false if authentication is disabled, or a client certificate identifies the user
   */
  private static ObjectNode document(Optional<String> user, boolean byPassword) {
    var document = JSON.createObjectNode().put("mode", MODE).putNull("user");
    user.ifPresent(name -> document.putObject("user").put("name", name).putArray("groups"));
    var methods = document.putArray("methods");
    if (byPassword) {
      methods.add("password");
    }
    document.putArray("servers");
    return document;
  }
}
