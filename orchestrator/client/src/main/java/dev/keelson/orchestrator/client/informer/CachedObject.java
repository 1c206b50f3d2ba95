package dev.keelson.orchestrator.client.informer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.UUID;

/** An object in an index. Most are trimmed to their identity, which takes a tenth of the memory of a tree. */
sealed interface CachedObject {
  /** Returns the object, which must not be modified. */
  ObjectNode object();

  static CachedObject of(ObjectKey key, ObjectNode object) {
    if (object.size() > IdentityOnly.FIELDS) {
      return new Whole(object);
    }
    var named = IdentityOnly.of(key, object);
    return named.object().equals(object) ? named : new Whole(object);
  }

  record Whole(ObjectNode object) implements CachedObject {}

  /**
   * Only the identity of an object.
   *
   * @param apiVersion one instance for all objects of a resource, like {@code kind}
   */
  record IdentityOnly(JsonNode apiVersion, JsonNode kind, ObjectKey key, long uidHigh, long uidLow, long version)
      implements CachedObject {
    private static final int FIELDS = 3;
    private static final UUID NONE = new UUID(0, 0);

    /** Extracts the identity and drops all other fields. */
    static IdentityOnly of(ObjectKey key, ObjectNode object) {
      var uid = uid(ApiObject.of(object).uid());
      return new IdentityOnly(object.path("apiVersion"), object.path("kind"), key, uid.getMostSignificantBits(),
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
