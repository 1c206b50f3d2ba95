package dev.keelson.api.etcd.browse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.store.model.Bytes;
import io.grpc.Status;
import java.io.IOException;
import java.util.Base64;

/**
 * A request for one page of the key tree.
 *
 * @param from the key at which the page begins; empty for the first page
 * @param revision 0 for the newest
 */
record KeyQuery(Bytes prefix, Bytes from, long revision) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Throws INVALID_ARGUMENT for a malformed body. */
  static KeyQuery parse(byte[] body) {
    try {
      JsonNode fields = JSON.readTree(body);
      long revision = Long.parseLong(fields.path("revision").asText("0"));
      if (!fields.isObject() || revision < 0) {
        throw malformed().asRuntimeException();
      }
      return new KeyQuery(bytes(fields.path("prefix")), bytes(fields.path("from")), revision);
    } catch (IOException | IllegalArgumentException cause) {
      throw malformed().withCause(cause).asRuntimeException();
    }
  }

  private static Bytes bytes(JsonNode field) {
    return Bytes.wrap(Base64.getDecoder().decode(field.asText("")));
  }

  private static Status malformed() {
    return Status.INVALID_ARGUMENT.withDescription(
        "the body must be a JSON object with \"prefix\" and \"from\" in base64, and a \"revision\" of 0 or more");
  }
}
