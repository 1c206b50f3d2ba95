package dev.keelson.api.etcd.v2.text;

import dev.keelson.base.GoJson;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.Map;

/** JSON responses with the headers of Go's server. */
public final class JsonResponses {
  public static final String JSON = "application/json";
  public static final String CLUSTER_ID = "X-Etcd-Cluster-Id";

  /** Go's server sends larger bodies chunked, without a Content-Length. */
  private static final int UNCHUNKED_BYTES_MAX = 2_048;

  private JsonResponses() {}

  public static void json(HttpCall call, int status, byte[] body, List<Header> headers) {
    if (body.length <= UNCHUNKED_BYTES_MAX) {
      call.respond(status, JSON, body, headers);
    } else {
      call.respondChunked(status, JSON, body, headers);
    }
  }

  public static void json(HttpCall call, int status, byte[] body, Map<String, String> headers) {
    json(call, status, body, Header.fromMap(headers));
  }

  /** A refusal outside of {@code /v2/keys}: {@code {"message":...}}, without a line break. */
  public static void message(HttpCall call, int status, String message, Map<String, String> headers) {
    json(call, status, new GoJson().openObject().name("message").text(message).closeObject().bytes(), headers);
  }
}
