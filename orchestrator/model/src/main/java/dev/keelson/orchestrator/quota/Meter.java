package dev.keelson.orchestrator.quota;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.pod.Amounts;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Computes what objects of one kind use of a quota. */
public interface Meter {
  /**
   * For one resource.
   *
   * @param resource such as {@code deployments.apps}
   * @param now pods whose grace period is over use nothing, even if their node has not confirmed that
   */
  static Meter of(String resource, Instant now, DeviceLookup devices) {
    return switch (resource) {
      case "pods" -> new PodMeter(now);
      case "services" -> new ServiceMeter();
      case "persistentvolumeclaims" -> new ClaimMeter();
      case DeviceMeter.RESOURCE -> new DeviceMeter(devices, new PodMeter(now));
      default -> new ObjectMeter(resource);
    };
  }

  /** Whether the update can make the object use more, or move it into the scope of another quota. */
  default boolean chargesUpdate(String subresource, JsonNode old, JsonNode object) {
    return false;
  }

  Amounts usage(JsonNode object);

  /** Those of the names that a quota limits which objects of this kind use. */
  Set<String> covered(Set<String> hard);

  /** Whether the object is one of those that the quota is for. */
  default boolean isWithin(Scope scope, JsonNode object) {
    return false;
  }

  /** What the object must say before it can be charged for these names, if it does not. */
  default Optional<String> missing(Set<String> covered, JsonNode object) {
    return Optional.empty();
  }
}
