package dev.keelson.raft;

import dev.keelson.store.model.Bytes;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Answers HTTP requests on the peer port from clients that are not members. */
@FunctionalInterface
public interface PeerHttpHandler {
  /** Responds to every request with the 404 of Go's HTTP library. */
  PeerHttpHandler NONE = (_, _) -> CompletableFuture.completedFuture(Response.NOT_FOUND);

  /** Called on the replica's loop; must not block. */
  CompletableFuture<Response> handle(String method, String path);

  /** An HTTP response. The status has code and reason, such as {@code 200 OK}. */
  record Response(String status, Map<String, String> headers, Bytes body) {
    private static final Map<String, String> PLAIN =
        Map.of("Content-Type", "text/plain; charset=utf-8", "X-Content-Type-Options", "nosniff");

    public static final Response NOT_FOUND = new Response("404 Not Found", PLAIN, Bytes.utf8("404 page not found\n"));

    public Response {
      headers = Map.copyOf(headers);
    }
  }
}
