package dev.keelson.api.etcd.browse;

import dev.keelson.serving.http.BufferedResponse;
import dev.keelson.serving.http.ClientIdentity;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.Replier;
import dev.keelson.serving.http.Request;
import dev.keelson.serving.http.RequestHeaders;
import dev.keelson.serving.http.RequestTarget;
import dev.keelson.serving.http.ResponseStream;
import dev.keelson.serving.http.Tunnel;
import dev.keelson.serving.http.WebSocket;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes the body of a request to another handler. It drops the client's headers, which contain its credentials. */
record Forwarding(HttpCall call, ConsoleUser visitor, Responder responder) implements Replier {
  private static final String CONTENT_TYPE = "Content-Type";

  Request request(String method, RequestTarget target, String contentType) {
    var client = new ClientIdentity(
        call.remoteAddress(), call.scheme().equals("https"), visitor.certificates(), call.socket());
    return new Request(method, target, new OnlyContentType(contentType), call.body(), client, this);
  }

  /** The v2 API denies access with 401, which the console would take for the end of its session. */
  @Override
  public void reply(BufferedResponse response) {
    responder.respond(response.status() == 401 ? 403 : response.status(), contentType(response), response.body());
  }

  @Override
  public ResponseStream begin(BufferedResponse head, boolean finite) {
    return responder.begin(head.status(), contentType(head));
  }

  private static String contentType(BufferedResponse response) {
    return response.headers().stream().filter(header -> header.name().equalsIgnoreCase(CONTENT_TYPE))
        .map(Header::value).findFirst().orElse("");
  }

  @Override
  public void onDisconnect(Runnable disconnected) {
    call.onDisconnect(disconnected);
  }

  @Override
  public void authenticated() {
    call.authenticated();
  }

  @Override
  public boolean canUpgrade() {
    return false;
  }

  @Override
  public Tunnel upgrade(BufferedResponse head) {
    throw new UnsupportedOperationException("a forwarded request cannot be upgraded");
  }

  @Override
  public WebSocket openWebSocket(BufferedResponse head) {
    throw new UnsupportedOperationException("a forwarded request cannot be upgraded");
  }

  private record OnlyContentType(String value) implements RequestHeaders {
    @Override
    public @Nullable String first(String name) {
      return name.equalsIgnoreCase(CONTENT_TYPE) ? value : null;
    }

    @Override
    public List<String> all(String name) {
      return name.equalsIgnoreCase(CONTENT_TYPE) ? List.of(value) : List.of();
    }

    @Override
    public Collection<String> names() {
      return List.of(CONTENT_TYPE);
    }
  }
}
