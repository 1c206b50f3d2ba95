package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.types.ApiObject;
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
  static Meter of(String resource, Instant now, DeviceClaimLookup devices) {
    return switch (resource) {
      case "pods" -> new PodMeter(now);
      case "services" -> new ServiceMeter();
      case "persistentvolumeclaims" -> new ClaimMeter();
      case DeviceMeter.RESOURCE -> new DeviceMeter(devices, new PodMeter(now));
      default -> new ObjectMeter(resource);
    };
  }

  /** Whether the update can make the object use more, or move it into the scope of another quota. */
  default boolean chargesUpdate(String subresource, ApiObject old, ApiObject object) {
    return false;
  }

  Amounts usage(ApiObject object);

  /** Those of the names that a quota limits which objects of this kind use. */
  Set<String> covered(Set<String> hard);

  /** Whether the object is one of those that the quota is for. */
  default boolean isWithin(Scope scope, ApiObject object) {
    return false;
  }

  /** What the object must say before it can be charged for these names, if it does not. */
  default Optional<String> missing(Set<String> covered, ApiObject object) {
    return Optional.empty();
  }
}
