package dev.keelson.orchestrator.server.page;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.openapi.EncodedDocument;
import dev.keelson.orchestrator.openapi.OpenApi;
import dev.keelson.orchestrator.status.Refusals;
import java.util.HashMap;
import java.util.Map;

/** Serves /openapi/v3 (an index, and a document per group version) and /openapi/v2 (a single document). */
public final class OpenApiHandlers {
  private static final String V3 = "/openapi/v3";
  private static final String GNOSTIC = "application/com.github.proto-openapi.spec.v2";

  /** The cache headers for a URL that contains the document's hash, and so never changes. */
  private static final Map<String, String> IMMUTABLE_HEADERS =
      Map.of("cache-control", "public, immutable", "expires", "Thu, 31 Dec 2037 23:55:55 GMT");

  private final OpenApi documents;

  public OpenApiHandlers(OpenApi documents) {
    this.documents = documents;
  }

  public void v2(ApiCall call) {
    boolean protobuf = call.http().header("accept").orElse("").contains(GNOSTIC);
    send(call, protobuf ? documents.v2Protobuf() : documents.v2(), Map.of());
  }

  public void v3(ApiCall call) {
    var path = call.info().path().substring(V3.length()).replaceFirst("^/", "");
    if (path.isEmpty()) {
      send(call, documents.v3Index(), Map.of());
      return;
    }
    var document = documents.v3(path).orElseThrow(Refusals::noSuchResource);
    var hash = call.query().text("hash");
    if (hash.isEmpty() || hash.equals(document.hash())) {
      send(call, document, hash.isEmpty() ? Map.of() : IMMUTABLE_HEADERS);
    } else {
      call.replyAsIs(301, "", new byte[0], Map.of("location", V3 + "/" + path + "?hash=" + document.hash()));
    }
  }

  private static void send(ApiCall call, EncodedDocument document, Map<String, String> more) {
    var headers = new HashMap<>(more);
    headers.put("etag", '"' + document.hash() + '"');
    headers.put("vary", "Accept-Encoding, Accept");
    if (call.http().header("if-none-match").filter(headers.get("etag")::equals).isPresent()) {
      call.replyAsIs(304, "", new byte[0], headers);
      return;
    }
    boolean gzip = call.http().header("accept-encoding").filter(all -> all.contains("gzip")).isPresent();
    if (gzip) {
      headers.put("content-encoding", "gzip");
    }
    call.replyAsIs(200, document.contentType(), gzip ? document.gzip() : document.body(), headers);
  }
}
