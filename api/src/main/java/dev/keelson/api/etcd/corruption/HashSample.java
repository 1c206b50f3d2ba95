package dev.keelson.api.etcd.corruption;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.store.HashAnswer;
import dev.keelson.store.View;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The state of a member, and the hash of its keys up to a requested revision.
 *
 * @param revision the member's newest
 * @param hash empty if it has not reached the requested revision, or has compacted it
 */
record HashSample(long appliedIndex, long revision, long compactedTo, OptionalInt hash) {
  /** Reads all keys. */
  static HashSample of(View view, long requested) {
    var hash = view.hash(requested) instanceof HashAnswer.Hash found
        ? OptionalInt.of(found.crc32c()) : OptionalInt.empty();
    return new HashSample(view.applied().index(), view.revision(), view.compactedTo(), hash);
  }

  /** For a member that has nobody to compare with. */
  static HashSample withoutHash(View view) {
    return new HashSample(view.applied().index(), view.revision(), view.compactedTo(), OptionalInt.empty());
  }

  /** Empty if the member has not sent one, as those of earlier releases do not. */
  static Optional<HashSample> parse(JsonNode json) {
    var hash = json.has("hash") ? OptionalInt.of(json.path("hash").asInt()) : OptionalInt.empty();
    return !json.has("revision") ? Optional.empty() : Optional.of(new HashSample(
        json.path("appliedIndex").asLong(), json.path("revision").asLong(), json.path("compactedTo").asLong(), hash));
  }

  String json() {
    var json = JsonNodeFactory.instance.objectNode()
        .put("appliedIndex", appliedIndex).put("revision", revision).put("compactedTo", compactedTo);
    hash.ifPresent(value -> json.put("hash", value));
    return json.toString();
  }

  @Override
  public String toString() {
    return (hash.isPresent() ? "hash " + Integer.toUnsignedString(hash.getAsInt()) : "no hash") + " (revision "
        + revision + ", index " + appliedIndex + ")";
  }
}
