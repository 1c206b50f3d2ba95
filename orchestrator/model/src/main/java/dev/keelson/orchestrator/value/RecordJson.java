package dev.keelson.orchestrator.value;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Converts records to and from JSON. Unknown fields are ignored and absent ones are empty, so that releases can add
 * fields. Malformed input causes an {@link IllegalArgumentException}, except in {@link #decode}.
 */
public final class RecordJson {
  private static final ObjectMapper JSON = mapper();

  private RecordJson() {}

  private static ObjectMapper mapper() {
    var mapper = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .setVisibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE);
    for (var type : List.<Class<?>>of(String.class, List.class, Map.class)) {
      mapper.configOverride(type).setSetterInfo(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL));
    }
    return mapper;
  }

  public static ObjectNode write(Object value) {
    return JSON.valueToTree(value);
  }

  public static <T> T read(JsonNode json, Class<T> type) {
    if (!json.isObject()) {
      throw new IllegalArgumentException("malformed " + type.getSimpleName() + ": expected a JSON object");
    }
    return JSON.convertValue(json, type);
  }

  public static <T> T parse(String text, Class<T> type) {
    try {
      return read(JSON.readTree(text), type);
    } catch (JsonProcessingException malformed) {
      throw new IllegalArgumentException("malformed " + type.getSimpleName() + ": expected JSON", malformed);
    }
  }

  /** Decodes the body of a response, which may also be an array. */
  public static <T> T decode(byte[] json, Class<T> type) throws IOException {
    return JSON.readValue(json, type);
  }
}
