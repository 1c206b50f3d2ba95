package dev.keelson.orchestrator.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.Author;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Times;
import java.io.IOException;
import java.util.Optional;

/**
 * The stored description of a change, without the object.
 *
 * @param revision the revision of the change; 0 until it is stored
 * @param result the version that the change produced; for a delete, the version that it removed
 * @param replaced the version before the change; empty for a create
 */
public record ChangeRecord(long revision, Operation operation, Author author, Summary result,
    Optional<Summary> replaced) {
  private static final ObjectMapper JSON = new ObjectMapper();

  public enum Operation {
    CREATE,
    UPDATE,
    DELETE
  }

  /**
   * Identifies a version of an object.
   *
   * @param version the API version
   * @param created the object's creationTimestamp, in seconds since the epoch
   * @param revision 0 in the result of a change
   * @param terminating whether the object has a deletionTimestamp
   */
  public record Summary(
      String version, String kind, String uid, long created, long revision, int fingerprint, boolean terminating) {
    public static Summary of(Resource resource, ObjectNode object) {
      var revision = Metadata.resourceVersion(object);
      return of(resource, object, created(object), revision.isEmpty() ? 0 : Long.parseLong(revision));
    }

    static Summary of(Resource resource, ObjectNode object, long created, long revision) {
      return new Summary(resource.version().version(), resource.kind(), Metadata.uid(object), created, revision,
          Fingerprint.of(object), Metadata.isDeleting(object));
    }

    private static long created(ObjectNode object) {
      try {
        return Times.parse(ApiObject.of(object).metadata().creationTimestampText()).getEpochSecond();
      } catch (InvalidValue _) {
        return 0;
      }
    }
  }

  /** Parses a stored record. Returns empty if it is corrupt or cannot be decrypted. */
  static Optional<ChangeRecord> decode(Stored stored) {
    try {
      var json = JSON.readTree(stored.value());
      var result = summary(json, json);
      return Optional.of(new ChangeRecord(json.path("changedAt").asLong(stored.revision()),
          Operation.valueOf(json.path("operation").asText()),
          new Author(json.path("user").asText(), json.path("manager").asText(), json.path("subresource").asText()),
          result, Optional.ofNullable(json.get("replaced")).map(replaced -> summary(json, replaced))));
    } catch (IOException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static Summary summary(JsonNode record, JsonNode state) {
    return new Summary(record.path("version").asText(), record.path("kind").asText(), record.path("uid").asText(),
        state.path("created").asLong(), state.path("revision").asLong(), state.path("fingerprint").asInt(),
        state.path("terminating").asBoolean());
  }

  /** A record that is written with its change omits the revision, because the revision of its own key is the same. */
  byte[] encode() {
    var json = JSON.createObjectNode().put("operation", operation.name()).put("user", author.user())
        .put("manager", author.manager()).put("version", result.version()).put("kind", result.kind())
        .put("uid", result.uid());
    if (!author.subresource().isEmpty()) {
      json.put("subresource", author.subresource());
    }
    if (revision != 0) {
      json.put("changedAt", revision);
    }
    putState(json, result);
    replaced.ifPresent(old ->
        putState(json.putObject("replaced").put("created", old.created()).put("revision", old.revision()), old));
    return JsonText.compact(json);
  }

  private static void putState(ObjectNode json, Summary summary) {
    json.put("fingerprint", summary.fingerprint());
    if (summary.terminating()) {
      json.put("terminating", true);
    }
  }
}
