package dev.keelson.api.etcd.corruption;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.store.HashOutcome;
import dev.keelson.store.View;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The state of a member, and the hash of its keys up to a requested revision.
 *
 * @param revision the member's newest revision
 * @param hash empty if it has not reached the requested revision, or has compacted it
 */
record HashSample(long appliedIndex, long revision, long compactedTo, OptionalInt hash) {
  /** Reads all keys. */
  static HashSample of(View view, long requested) {
    var hash = view.hash(requested) instanceof HashOutcome.Hash found
        ? OptionalInt.of(found.crc32c()) : OptionalInt.empty();
    return new HashSample(view.applied().index(), view.revision(), view.compactedTo(), hash);
  }

  /** Skips the hash, for a member without peers. */
  static HashSample withoutHash(View view) {
    return new HashSample(view.applied().index(), view.revision(), view.compactedTo(), OptionalInt.empty());
  }

  /** Returns empty if the response has no sample, as with earlier releases. */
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
