package dev.keelson.orchestrator.cache.entry;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.ManagedFieldsCut;
import dev.keelson.orchestrator.storage.Stored;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Creates entries from stored objects, once for each change, without encoding the JSON again. Any thread. */
public final class EntryDecoder {
  private static final ObjectReader TREES = new ObjectMapper().readerFor(ObjectNode.class);

  private final FieldReader fields;
  private final UnaryOperator<byte[]> toJson;

  /**
   * For one kind.
   *
   * @param toJson converts the stored JSON to what is cached
   */
  public EntryDecoder(FieldReader fields, UnaryOperator<byte[]> toJson) {
    this.fields = fields;
    this.toJson = toJson;
  }

  /** For JSON. */
  public EntryDecoder(FieldReader fields) {
    this(fields, json -> json);
  }

  /** Throws {@link UnreadableObjectException} when the bytes are not an object of Kubernetes. */
  public Entry decode(Stored stored) {
    try {
      byte[] json = toJson.apply(stored.value());
      MetadataScan scan = MetadataScan.of(json);
      return scan.entry(stored.key(), stored.revision(), fieldsOf(json));
    } catch (IOException | UncheckedIOException | IllegalArgumentException broken) {
      throw new UnreadableObjectException(stored.toString(), broken);
    }
  }

  private Map<String, String> fieldsOf(byte[] json) throws IOException {
    return fields.equals(FieldReader.NONE) ? Map.of() : fields.fields(TREES.readValue(ManagedFieldsCut.ofObject(json)));
  }
}
