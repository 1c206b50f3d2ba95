package dev.keelson.orchestrator.endpoint.served;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.custom.StoredForm;
import dev.keelson.orchestrator.resource.CrdVersion;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.ApiObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.UnaryOperator;

/**
 * Encodes custom resources for the cache: in their {@link StoredForm}, and in the current storage version. If a
 * conversion webhook is needed for that, they keep their version, and are converted when they are read.
 */
public record CustomCacheEncoder(Resource resource, CrdVersion custom) implements UnaryOperator<byte[]> {
  private static final ObjectMapper JSON = new ObjectMapper();

  @Override
  public byte[] apply(byte[] stored) {
    try {
      return JSON.readTree(stored) instanceof ObjectNode object && normalize(object)
          ? JsonText.compact(object, resource.shape()) : stored;
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** Returns whether the object has changed. */
  private boolean normalize(ObjectNode object) {
    boolean updated = StoredForm.update(object, resource);
    var apiVersion = resource.version().toString();
    if (custom.hasConversionWebhook() || ApiObject.of(object).apiVersion().equals(apiVersion)) {
      return updated;
    }
    object.put("apiVersion", apiVersion);
    return true;
  }
}
