package dev.keelson.api.etcd.page;

import dev.keelson.serving.http.HttpCall;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** Plain-text responses as in Go's net/http: errors end with a line break and forbid content sniffing. */
public final class TextResponses {
  public static final String PLAIN = "text/plain; charset=utf-8";
  private static final Map<String, String> NO_SNIFF = Map.of("X-Content-Type-Options", "nosniff");

  private TextResponses() {}

  /** Go's {@code http.Error}. */
  public static void error(HttpCall call, int status, String text) {
    call.respond(status, PLAIN, bytes(text + "\n"), NO_SNIFF);
  }

  public static void notFound(HttpCall call) {
    error(call, 404, "404 page not found");
  }

  /** Refuses a method. {@code allowed} is the Allow header, which is omitted if empty. */
  public static void notAllowed(HttpCall call, String allowed) {
    notAllowed(call, allowed, Map.of());
  }

  /** Refuses a method, with additional headers. */
  public static void notAllowed(HttpCall call, String allowed, Map<String, String> more) {
    var headers = new LinkedHashMap<>(NO_SNIFF);
    headers.putAll(more);
    if (!allowed.isEmpty()) {
      headers.put("Allow", allowed);
    }
    call.respond(405, PLAIN, bytes("Method Not Allowed\n"), headers);
  }

  public static void ok(HttpCall call, String text) {
    call.respond(200, PLAIN, bytes(text));
  }

  public static void okNoSniff(HttpCall call, String text) {
    call.respond(200, PLAIN, bytes(text), NO_SNIFF);
  }

  public static HttpEndpoint getOnly(HttpEndpoint endpoint) {
    return call -> {
      if (call.method().equals("GET")) {
        endpoint.serve(call);
      } else {
        notAllowed(call, "GET");
      }
    };
  }

  public static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
