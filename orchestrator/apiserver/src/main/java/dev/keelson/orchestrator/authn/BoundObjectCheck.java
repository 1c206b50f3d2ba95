package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.user.BadCredentials;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Checks that the object to which a token is bound still exists, with the same uid. */
record BoundObjectCheck(ObjectLookup objects, InstantSource clock) {
  /** An object that a token names. */
  record BoundObject(String resource, String kind, String namespace, String name, String uid) {}

  ApiObject check(BoundObject named) {
    var found = objects.find(named.resource, named.namespace, named.name).map(ApiObject::of);
    if (found.isEmpty()) {
      throw new BadCredentials("%s \"%s\" not found".formatted(named.resource, named.name));
    }
    var metadata = found.get().metadata();
    if (!metadata.uid().equals(named.uid)) {
      throw new BadCredentials("%s UID (%s) does not match claim (%s)".formatted(
          named.kind, metadata.uid(), named.uid));
    }
    if (deletionTime(metadata).filter(when -> when.isBefore(clock.instant().minus(Limits.DELETED_LEEWAY)))
        .isPresent()) {
      throw new BadCredentials("%s %s/%s has been deleted".formatted(named.kind, named.namespace, named.name));
    }
    return found.get();
  }

  private static Optional<Instant> deletionTime(ObjectMeta metadata) {
    try {
      var when = metadata.deletionTimestampText();
      return when.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(when));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
