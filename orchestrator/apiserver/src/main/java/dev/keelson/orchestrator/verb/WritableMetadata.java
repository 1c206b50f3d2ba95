package dev.keelson.orchestrator.verb;

import dev.keelson.orchestrator.resource.Resource;
import java.util.Set;

/** The fields of {@code metadata} that a write to a subresource may change, as in Kubernetes' registry strategies. */
public final class WritableMetadata {
  /** The fields that clients choose; the server sets the others. */
  public static final Set<String> ALL =
      Set.of("generateName", "labels", "annotations", "finalizers", "ownerReferences");
  /** The fields that apimachinery's ResetObjectMetaForStatus leaves to the client. */
  private static final Set<String> GENERATE_NAME_ONLY = Set.of("generateName");
  private static final Set<String> ALL_BUT_OWNERS = Set.of("generateName", "labels", "annotations", "finalizers");
  private static final Set<String> ALL_BUT_LABELS =
      Set.of("generateName", "annotations", "finalizers", "ownerReferences");
  private static final Set<String> STATUS_WITHOUT_METADATA = Set.of("apiservices", "customresourcedefinitions",
      "flowschemas", "prioritylevelconfigurations", "validatingadmissionpolicies", "volumeattachments");

  private WritableMetadata() {}

  public static Set<String> of(Resource resource, String subresource) {
    return switch (subresource) {
      case "status" -> resource.isCustom() ? Set.of() : forStatus(resource.plural());
      case "ephemeralcontainers", "resize" -> GENERATE_NAME_ONLY;
      default -> ALL;
    };
  }

  /** Whether the writer also becomes the manager of changes that the subresource discards, as in Kubernetes. */
  public static boolean managesDiscarded(Resource resource, String subresource) {
    return switch (subresource) {
      case "" -> resource.plural().equals("horizontalpodautoscalers"); // in v1, annotations show parts of the status
      case "ephemeralcontainers", "resize" -> true;
      case "status" -> resource.isCustom() || resource.plural().equals("resourceclaims")
          || resource.plural().equals("servicecidrs");
      default -> false;
    };
  }

  /** Whether the writer becomes the manager of no metadata at all, not even of what it may change. */
  public static boolean isUnmanaged(Resource resource, String subresource) {
    return subresource.equals("status") && !resource.isCustom() && STATUS_WITHOUT_METADATA.contains(resource.plural());
  }

  private static Set<String> forStatus(String plural) {
    return switch (plural) {
      case "pods" -> ALL_BUT_OWNERS;
      case "deployments" -> ALL_BUT_LABELS;
      case "apiservices", "resourceclaims", "servicecidrs", "validatingadmissionpolicies", "volumeattachments" ->
          GENERATE_NAME_ONLY;
      case "flowschemas", "prioritylevelconfigurations" -> Set.of();
      default -> ALL;
    };
  }
}
