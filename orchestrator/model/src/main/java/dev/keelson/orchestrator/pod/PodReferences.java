package dev.keelson.orchestrator.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.util.List;
import java.util.Optional;

/** The kinds of objects that a pod's spec can refer to. */
public final class PodReferences {
  private static final List<String> SECRET_FIELDS = List.of("secretKeyRef", "secretRef", "secretName", "secret");
  private static final List<String> CONFIG_FIELDS = List.of("configMapKeyRef", "configMapRef", "configMap");

  private PodReferences() {}

  /** The first kind that it refers to, named as in kube-apiserver's NodeRestriction. */
  public static Optional<String> first(PodSpec spec) {
    if (!spec.serviceAccountName().isEmpty()) {
      return Optional.of("a service account");
    }
    var places = List.of(spec.volumes().json(), spec.containers().json(), spec.initContainers().json(),
        spec.ephemeralContainers().json());
    if (!spec.imagePullSecrets().isEmpty() || names(places, SECRET_FIELDS)) {
      return Optional.of("secrets");
    }
    if (names(places, CONFIG_FIELDS)) {
      return Optional.of("configmaps");
    }
    if (names(places, List.of("clusterTrustBundle"))) {
      return Optional.of("clustertrustbundles");
    }
    if (names(places, List.of("persistentVolumeClaim"))) {
      return Optional.of("persistentvolumeclaims");
    }
    return spec.resourceClaims().isEmpty() ? Optional.empty() : Optional.of("resourceclaims");
  }

  /** The same for the references that NodeRestriction has known since 1.34. */
  public static Optional<String> firstImplied(PodSpec spec) {
    for (var volume : spec.volumes()) {
      if (volume.hasCsi()) {
        return Optional.of("csidrivers (via CSI volumes)");
      }
      if (volume.hasGlusterfs()) {
        return Optional.of("endpoints (via glusterFS volumes)");
      }
      if (volume.hasEphemeral()) {
        return Optional.of("persistentvolumeclaims (via ephemeral volumes)");
      }
    }
    return Optional.empty();
  }

  /** A field of such a name is nowhere in a volume or container for another purpose. */
  private static boolean names(List<JsonNode> places, List<String> fields) {
    return places.stream().anyMatch(place -> fields.stream().anyMatch(field -> place.findValue(field) != null));
  }
}
