package dev.keelson.orchestrator.client.informer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.UUID;

/** An object in an index. Of most, nobody here knows more than who they are, and that takes a tenth of a tree. */
sealed interface Held {
  /** For reading only. */
  ObjectNode object();

  static Held of(ObjectKey key, ObjectNode object) {
    if (object.size() > Named.FIELDS) {
      return new Whole(object);
    }
    var named = Named.of(key, object);
    return named.object().equals(object) ? named : new Whole(object);
  }

  /** A tree. */
  record Whole(ObjectNode object) implements Held {}

  /**
   * Who an object is, and nothing more.
   *
   * @param apiVersion shared by all of a resource, like {@code kind}
   */
  record Named(JsonNode apiVersion, JsonNode kind, ObjectKey key, long uidHigh, long uidLow, long version)
      implements Held {
    private static final int FIELDS = 3;
    private static final UUID NONE = new UUID(0, 0);

    /** Of what is there; the rest is lost. */
    static Named of(ObjectKey key, ObjectNode object) {
      var uid = uid(ApiObject.of(object).uid());
      return new Named(object.path("apiVersion"), object.path("kind"), key, uid.getMostSignificantBits(),
          uid.getLeastSignificantBits(), object.path("metadata").path("resourceVersion").asLong());
    }

    private static UUID uid(String text) {
      try {
        return UUID.fromString(text);
      } catch (IllegalArgumentException other) {
        return NONE;
      }
    }

    @Override
    public ObjectNode object() {
      var object = JsonNodeFactory.instance.objectNode();
      object.set("apiVersion", apiVersion);
      object.set("kind", kind);
      var metadata = ApiObject.of(object).editMetadata().setName(key.name());
      if (!key.namespace().isEmpty()) {
        metadata.setNamespace(key.namespace());
      }
      metadata.setUid(new UUID(uidHigh, uidLow).toString()).setResourceVersion(String.valueOf(version));
      return object;
    }
  }
}
