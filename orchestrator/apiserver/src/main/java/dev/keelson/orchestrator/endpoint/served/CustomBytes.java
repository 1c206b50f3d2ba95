package dev.keelson.orchestrator.endpoint.served;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.custom.StructuralDefaults;
import dev.keelson.orchestrator.resource.Custom;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.ApiObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Encodes custom resources for the cache: in the currently stored version, with the schema's defaults. If a conversion
 * webhook is needed for that, they are cached as stored, and converted when they are read.
 */
public final class CustomBytes implements UnaryOperator<byte[]> {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Resource resource;
  private final Custom custom;
  private final byte[] head;

  /** Known when the first object comes. */
  private Optional<Boolean> fills = Optional.empty();

  public CustomBytes(Resource resource, Custom custom) {
    this.resource = resource;
    this.custom = custom;
    this.head = ("{\"apiVersion\":\"" + resource.version() + "\",").getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public byte[] apply(byte[] stored) {
    boolean current = stored.length > head.length && Arrays.equals(stored, 0, head.length, head, 0, head.length);
    return (current || custom.isConvertedElsewhere()) && !fills() ? stored : renewed(stored);
  }

  private boolean fills() {
    if (fills.isEmpty()) {
      fills = Optional.of(StructuralDefaults.any(custom.schema()));
    }
    return fills.get();
  }

  private boolean isRenewable(ObjectNode object) {
    return !custom.isConvertedElsewhere() || ApiObject.of(object).apiVersion().equals(resource.version().toString());
  }

  private byte[] renewed(byte[] stored) {
    try {
      if (JSON.readTree(stored) instanceof ObjectNode object && isRenewable(object)) {
        object.put("apiVersion", resource.version().toString());
        StructuralDefaults.apply(object, custom.schema());
        return JsonText.compact(object, resource.shape());
      }
      return stored;
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
