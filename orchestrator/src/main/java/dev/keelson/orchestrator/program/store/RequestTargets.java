package dev.keelson.orchestrator.program.store;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Optional;
import java.util.Set;

/** Names the keys or the lease of a request for its audit event, whose URL does not. Values are left out. */
final class RequestTargets {
  static final String ANNOTATION = "keelson.dev/store-request";

  private static final JsonFactory JSON = new JsonFactory();
  private static final int LENGTH_MAX = 4_096;

  /** The gateway accepts both spellings of a field. */
  private static final Set<String> KEPT = Set.of(
      "success", "failure", "request_put", "requestPut", "request_delete_range", "requestDeleteRange", "request_txn",
      "requestTxn", "request_range", "requestRange", "create_request", "createRequest",
      "key", "range_end", "rangeEnd", "ID");

  private RequestTargets() {}

  /** Empty if the body is not a JSON object, as for the v2 API, whose URLs have the key. */
  static Optional<String> of(byte[] body) {
    var text = new StringWriter();
    // Copies tokens, because a tree would drop repeated fields, which the gateway merges.
    try (var parser = JSON.createParser(body); var copy = JSON.createGenerator(text)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return Optional.empty();
      }
      do {
        if (parser.currentToken() == JsonToken.FIELD_NAME && !KEPT.contains(parser.currentName())) {
          parser.nextToken();
          parser.skipChildren();
        } else {
          copy.copyCurrentEvent(parser);
        }
      } while (!parser.getParsingContext().inRoot() && parser.nextToken() != null);
    } catch (IOException _) {
      return Optional.empty();
    }
    String all = text.toString();
    return Optional.of(all.length() > LENGTH_MAX ? all.substring(0, LENGTH_MAX) + "..." : all);
  }
}
