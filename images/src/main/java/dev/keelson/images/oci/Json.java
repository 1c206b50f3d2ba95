package dev.keelson.images.oci;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The JSON documents of images. Fields are written in the order of their insertion, which keeps digests stable. */
public final class Json {
  /** The limit that registries and containerd have for a manifest. */
  private static final long BYTES_MAX = 4 << 20;
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private Json() {}

  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  public static ArrayNode array() {
    return JsonNodeFactory.instance.arrayNode();
  }

  public static byte[] bytes(JsonNode document) throws IOException {
    return MAPPER.writeValueAsBytes(document);
  }

  public static JsonNode read(Path file) throws IOException {
    if (Files.size(file) > BYTES_MAX) {
      throw new IOException("the document is larger than " + (BYTES_MAX >> 20) + " MiB");
    }
    return MAPPER.readTree(Files.readAllBytes(file));
  }
}
