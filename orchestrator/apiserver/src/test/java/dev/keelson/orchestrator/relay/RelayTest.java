package dev.keelson.orchestrator.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.request.FakeCall;
import dev.keelson.serving.http.Header;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RelayTest {
  private static final String TOKEN = "base64url.bearer.authorization.k8s.io.bWFzdGVy";

  private static List<String> passedOn(String... headers) {
    return Relay.forwardedHeaders(FakeCall.with(headers)).stream().map(RelayTest::line).toList();
  }

  private static String line(Header header) {
    return header.name() + ": " + header.value();
  }

  @Test
  void what_leads_to_a_backend_ends_before_the_backends_own_path() {
    var proxy = "/api/v1/nodes/n/proxy";
    assertEquals(proxy, Relay.prefix(proxy + "/a?b=/c", "/a?b=/c"));
    assertEquals(proxy, Relay.prefix(proxy + "/", "/"));
    assertEquals(proxy, Relay.prefix(proxy, "/"));
    assertEquals(proxy, Relay.prefix(proxy + "?b=c", "/?b=c"));
    assertEquals("", Relay.prefix("/apis/g/v1", "/apis/g/v1"));
  }

  @Test
  void a_token_stays_here_wherever_it_came() {
    assertEquals(List.of("x: y"), passedOn("authorization", "Bearer master", "x", "y"));
    assertEquals(List.of("sec-websocket-protocol: v5.channel.k8s.io, v4.channel.k8s.io"), passedOn(
        "sec-websocket-protocol", "v5.channel.k8s.io," + TOKEN, "sec-websocket-protocol", "v4.channel.k8s.io"));
    assertEquals(List.of(), passedOn("sec-websocket-protocol", TOKEN));
  }

  @Test
  void no_backend_gets_the_secrets_of_a_console_session() {
    assertEquals(List.of("cookie: a=b"), passedOn("cookie", "__Host-keelson-console-cluster=s; a=b",
        "cookie", "__Host-keelson-console-login=s", "x-keelson-console", "key"));
  }

  /** The body has come: the client was told to go on by this server. */
  @Test
  void nobody_is_asked_twice_whether_to_go_on() {
    assertEquals(List.of("x: y"), passedOn("expect", "100-continue", "x", "y"));
  }
}
