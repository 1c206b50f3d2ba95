package dev.keelson.api.etcd.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.api.etcd.browse.Responder;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.console.SecurityHeaders;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.ResponseStream;
import java.util.List;

/** Responds with the console's security headers. */
record Responses(HttpCall call) implements Responder {
  @Override
  public void respond(int status, String contentType, byte[] body) {
    call.respond(status, contentType, body, SecurityHeaders.data());
  }

  @Override
  public ResponseStream begin(int status, String contentType) {
    return call.begin(status, contentType, SecurityHeaders.data());
  }

  void sendJson(int status, ObjectNode document, Header... more) {
    var headers = SecurityHeaders.data();
    headers.addAll(List.of(more));
    call.respond(status, "application/json", TextResponses.bytes(document.toString()), headers);
  }

  void refuse(int status, String message) {
    sendJson(status, JsonNodeFactory.instance.objectNode().put("message", message));
  }
}
