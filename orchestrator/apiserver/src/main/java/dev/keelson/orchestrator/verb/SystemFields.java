package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Uuids;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.Times;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/** Sets the name, uid and creation time of a new object (apiserver's FillObjectMetaSystemFields). */
public final class SystemFields {
  /** The alphabet of apimachinery's rand.String: no vowels or look-alikes, so that suffixes form no words. */
  private static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";

  private static final int SUFFIX_LENGTH = 5;
  private static final int NAME_LENGTH_MAX = 63;

  private final InstantSource clock;
  private final RandomGenerator random;

  public SystemFields(InstantSource clock, RandomGenerator random) {
    this.clock = clock;
    this.random = random;
  }

  void initialize(Write write, ObjectNode object) {
    if (!Metadata.resourceVersion(object).isEmpty()) {
      throw Refusals.badRequest("resourceVersion should not be set on objects to be created");
    }
    var metadata = ApiObject.of(object).editMetadata();
    // Only the server sets these.
    metadata.removeResourceVersion().removeSelfLink().removeDeletionTimestamp().removeDeletionGracePeriodSeconds();
    if (write.resource().namespaced()) {
      metadata.setNamespace(write.subject().namespace());
    } else {
      metadata.removeNamespace();
    }
    if (metadata.name().isEmpty() && !metadata.generateName().isEmpty()) {
      boolean literal = write.resource().has(Trait.LITERAL);
      metadata.setName(literal ? metadata.generateName() : generatedName(metadata.generateName()));
    }
    setUidAndCreationTime(object);
  }

  public void setUidAndCreationTime(ObjectNode object) {
    ApiObject.of(object).editMetadata().setUid(Uuids.random(random)).setCreationTimestamp(clock.instant());
  }

  String now() {
    return Times.seconds(clock.instant());
  }

  /** Appends five random characters, truncating the base so that the name is a valid label value. */
  private String generatedName(String base) {
    var name = new StringBuilder(base.substring(0, Math.min(base.length(), NAME_LENGTH_MAX - SUFFIX_LENGTH)));
    for (int i = 0; i < SUFFIX_LENGTH; i++) {
      name.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    return name.toString();
  }
}
