package dev.keelson.orchestrator.types;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.orchestrator.view.View;
import java.util.Optional;

/** An object of any kind, built-in or custom. The views of kinds extend it. */
public class ApiObject extends View {
  public static final String API_VERSION_FIELD = "apiVersion";
  public static final String KIND_FIELD = "kind";
  public static final String METADATA_FIELD = "metadata";

  protected ApiObject(JsonNode json) {
    super(json);
  }

  public static ApiObject of(JsonNode json) {
    return new ApiObject(json);
  }

  @Override
  public ApiObject copy() {
    return new ApiObject(copiedTree());
  }

  public String apiVersion() {
    return json().path(API_VERSION_FIELD).asText("");
  }

  public String kind() {
    return json().path(KIND_FIELD).asText("");
  }

  public ObjectMeta metadata() {
    return ObjectMeta.of(json().path(METADATA_FIELD));
  }

  public ObjectMeta editMetadata() {
    return ObjectMeta.of(ensureObject(METADATA_FIELD));
  }

  public final String name() {
    return metadata().name();
  }

  public final String namespace() {
    return metadata().namespace();
  }

  public final String uid() {
    return metadata().uid();
  }

  /** Returns an empty string if the key is absent. */
  public final String label(String key) {
    return metadata().labels().getOrZero(key);
  }

  /** Returns an empty string if the key is absent. */
  public final String annotation(String key) {
    return metadata().annotations().getOrZero(key);
  }

  public final boolean isDeleting() {
    return metadata().hasDeletionTimestamp();
  }

  /** The owner that controls it; there is at most one. */
  public final Optional<OwnerReference> controller() {
    for (var owner : metadata().ownerReferences()) {
      if (owner.controller().orElse(false)) {
        return Optional.of(owner);
      }
    }
    return Optional.empty();
  }
}
