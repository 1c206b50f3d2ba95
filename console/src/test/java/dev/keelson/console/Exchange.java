package dev.keelson.console;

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
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A request to the host {@code a:1} without a connection, and its response. */
final class Exchange implements RequestHeaders, Replier {
  final HttpCall call;

  private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final List<BufferedResponse> answers = new ArrayList<>();

  /** Each header is written as {@code NAME: VALUE}. */
  Exchange(String scheme, String method, String target, String... lines) {
    headers.put("Host", "a:1");
    for (var line : lines) {
      var parts = line.split(": ", 2);
      headers.put(parts[0], parts[1]);
    }
    var client = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    call = new Request(method, RequestTarget.parse(target), this, new byte[0],
        new ClientIdentity(client, scheme.equals("https"), List.of(), Optional.empty()), this);
  }

  BufferedResponse answer() {
    return answers.getFirst();
  }

  /** A header of the response; empty if it has none. */
  String header(String name) {
    return answer().headers().stream().filter(header -> header.name().equals(name)).map(Header::value).findFirst()
        .orElse("");
  }

  @Override
  public @Nullable String first(String name) {
    return headers.get(name);
  }

  @Override
  public List<String> all(String name) {
    var value = headers.get(name);
    return value == null ? List.of() : List.of(value);
  }

  @Override
  public Collection<String> names() {
    return headers.keySet();
  }

  @Override
  public void reply(BufferedResponse answer) {
    answers.add(answer);
  }

  @Override
  public ResponseStream begin(BufferedResponse head, boolean finite) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void onDisconnect(Runnable disconnected) {}

  @Override
  public void authenticated() {}

  @Override
  public boolean canUpgrade() {
    return false;
  }

  @Override
  public Tunnel upgrade(BufferedResponse head) {
    throw new UnsupportedOperationException();
  }

  @Override
  public WebSocket openWebSocket(BufferedResponse head) {
    throw new UnsupportedOperationException();
  }
}
