package dev.keelson.orchestrator.resource;

/** The warnings for versions that Kubernetes has deprecated or removed, in its own words. */
public final class RemovedVersions {
  private RemovedVersions() {}

  /** The minor versions of Kubernetes that deprecated and removed a kind. */
  private record Lifecycle(int deprecated, int removed) {}

  /** Returns the warning for a resource with {@link Trait#ALIAS}, which {@code current} replaces. */
  public static String warning(Resource removed, Resource current) {
    var lifecycle = lifecycle(removed);
    return "%s %s is deprecated in v1.%s+, unavailable in v1.%s+; use %s %s".formatted(removed.version(),
        removed.kind(), lifecycle.deprecated(), lifecycle.removed(), current.version(), current.kind());
  }

  /** The warning for a resource with {@link Trait#DEPRECATED}. */
  public static String deprecation(Resource resource) {
    return switch (resource.kind()) {
      case "Endpoints" -> "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice";
      default -> throw new IllegalArgumentException("no successor is known for " + resource);
    };
  }

  private static Lifecycle lifecycle(Resource resource) {
    return switch (resource.version().toString()) {
      case "apps/v1beta1" -> new Lifecycle(8, 16);
      case "apps/v1beta2" -> new Lifecycle(9, 16);
      case "extensions/v1beta1" -> switch (resource.kind()) {
        case "Ingress" -> new Lifecycle(14, 22);
        case "NetworkPolicy" -> new Lifecycle(9, 16);
        default -> new Lifecycle(8, 16);
      };
      case "networking.k8s.io/v1beta1" -> new Lifecycle(19, 22);
      case "batch/v1beta1", "policy/v1beta1", "discovery.k8s.io/v1beta1" -> new Lifecycle(21, 25);
      default -> throw new IllegalArgumentException("no removal version is known for " + resource);
    };
  }
}
