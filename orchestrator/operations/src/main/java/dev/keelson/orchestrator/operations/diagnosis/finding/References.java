package dev.keelson.orchestrator.operations.diagnosis.finding;

import dev.keelson.base.Spelling;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.time.Duration;
import java.time.Instant;

/** What the findings about a reference to a missing object have in common. */
public final class References {
  /** The objects of one manifest are created one after the other, in any order. */
  public static final Duration GRACE = Duration.ofSeconds(10);

  private References() {}

  public static Instant created(ApiObject object) {
    return object.metadata().creationTimestamp().orElse(Instant.EPOCH);
  }

  /** The time by which the objects that this one refers to should exist. */
  public static Instant due(ApiObject object) {
    return created(object).plus(GRACE);
  }

  /** A parenthesis that names an object with a similar name, or nothing. */
  public static String hint(Facts facts, ObjectType<?> type, Ref missing) {
    return !facts.mayList(type, missing.namespace()) ? "" : facts.labels(type, missing.namespace())
        .flatMap(all -> Spelling.nearest(missing.name(), all.keySet()))
        .map(name -> " (did you mean " + name + "?)").orElse("");
  }
}
