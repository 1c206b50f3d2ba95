package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.types.ApiObject;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Computes the quota usage of one kind's objects, like a quota evaluator in Kubernetes. Stateless. */
public interface Meter {
  /**
   * Returns the meter of a resource.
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

  /** Returns the names in {@code hard} that objects of this kind are charged to. */
  Set<String> covered(Set<String> hard);

  default boolean matchesScope(Scope scope, ApiObject object) {
    return false;
  }

  /** Returns an error message if the object lacks requests or limits that these names require. */
  default Optional<String> constraintError(Set<String> covered, ApiObject object) {
    return Optional.empty();
  }
}
