package dev.keelson.orchestrator.client.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;
import java.util.Optional;

/**
 * Applies and deletes objects for one owner.
 *
 * @param label with {@code value}, marks the objects that the owner has created
 */
public record Applier(ApiClient client, String fieldManager, String label, String value) {
  public static final String DIRECTORY_LABEL = "keelson.dev/manifest";

  private static final String OPTIONAL = "keelson.dev/optional";
  private static final String PRUNE = "keelson.dev/prune";
  /** Fields in the output of {@code kubectl get} that the server would reject or take as preconditions. */
  private static final List<String> SET_BY_SERVER =
      List.of("uid", "resourceVersion", "generation", "creationTimestamp", "managedFields", "selfLink");

  /** Returns the applier that the manifests directories of all servers share. */
  public static Applier ofDirectory(ApiClient client) {
    return new Applier(client, "keelson-manifests", DIRECTORY_LABEL, "true");
  }

  /** Whether an object of a manifest is left out if its kind is not served. */
  public static boolean isOptional(JsonNode object) {
    return ApiObject.of(object).annotation(OPTIONAL).equals("true");
  }

  public Optional<ObjectNode> find(Location location) {
    return client.find(location.type(), location.key());
  }

  public boolean owns(JsonNode object) {
    return ApiObject.of(object).label(label).equals(value);
  }

  /**
   * Applies an object. A new or owned object gets the label, and the manifest overrides other field managers. Any other
   * object gets no label, so it is never pruned, and a field conflict is an error.
   *
   * @param existing the result of {@link #find}
   */
  public ObjectNode apply(Location location, ObjectNode object, Optional<ObjectNode> existing) {
    boolean isOwn = existing.map(this::owns).orElse(true);
    var body = object.deepCopy();
    var metadata = ApiObject.of(body).editMetadata().removeNamespace();
    metadata.tree().remove(SET_BY_SERVER);
    if (!location.id().namespace().isEmpty()) {
      metadata.setNamespace(location.id().namespace());
    }
    if (isOwn) {
      metadata.editLabels().put(label, value);
    }
    return client.patch(location.type(), location.key(), new Patch("application/apply-patch+yaml", body, "",
        "fieldManager=" + fieldManager + "&fieldValidation=Strict&force=" + isOwn));
  }

  /**
   * Deletes an object that a manifest no longer has, if it is the owner's. One that holds data is kept. The annotation
   * {@code keelson.dev/prune} overrides that in either direction.
   */
  public Pruned prune(ServedKinds kinds, ObjectId id) {
    var location = kinds.locate(id);
    var object = location.flatMap(this::find);
    if (object.isEmpty()) {
      return Pruned.ABSENT;
    }
    var pruneOverride = ApiObject.of(object.get()).annotation(PRUNE);
    if (!owns(object.get()) || (pruneOverride.isEmpty() ? id.holdsData() : !pruneOverride.equals("true"))) {
      return Pruned.KEPT;
    }
    delete(location.orElseThrow(), object.get(), Deletion.background());
    return Pruned.DELETED;
  }

  public enum Pruned { DELETED, KEPT, ABSENT }

  /** Deletes exactly this object, and not a later one with its name. */
  public void delete(Location location, ObjectNode object, Deletion deletion) {
    if (!ApiObject.of(object).isDeleting()) {
      client.deleteIfExists(location.type(), location.key(), deletion.ifUid(ApiObject.of(object).uid()));
    }
  }
}
