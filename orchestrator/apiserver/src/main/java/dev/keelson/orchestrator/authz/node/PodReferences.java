package dev.keelson.orchestrator.authz.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.types.core.v1.LocalObjectReference;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Finds all objects that a pod refers to, by the names of the referring fields anywhere in its spec. */
final class PodReferences {
  private static final String SECRETS = "secrets";
  private static final String CONFIG_MAPS = "configmaps";
  private static final String CLAIMS = "persistentvolumeclaims";

  /** Objects with a {@code name}. Sources of volumes have none but in projections. */
  private static final Map<String, String> NAMED = Map.ofEntries(
      Map.entry("secretKeyRef", SECRETS),
      Map.entry("secretRef", SECRETS),
      Map.entry("nodePublishSecretRef", SECRETS),
      Map.entry("secret", SECRETS),
      Map.entry("configMapKeyRef", CONFIG_MAPS),
      Map.entry("configMapRef", CONFIG_MAPS),
      Map.entry("configMap", CONFIG_MAPS));

  /** Plain names. */
  private static final Map<String, String> TEXTS = Map.of(
      "secretName", SECRETS,
      "claimName", CLAIMS,
      "serviceAccountName", "serviceaccounts",
      "resourceClaimName", "resourceclaims");

  private final String namespace;
  private final Set<Reference> found = new HashSet<>();

  private PodReferences(String namespace) {
    this.namespace = namespace;
  }

  static Set<Reference> of(Pod pod) {
    var references = new PodReferences(pod.namespace());
    references.walk(pod.spec().json());
    references.walk(pod.status().resourceClaimStatuses().json());
    references.walk(pod.status().extendedResourceClaimStatus().json());
    for (var secret : pod.spec().imagePullSecrets()) {
      references.add(SECRETS, secret.name());
    }
    for (var volume : pod.spec().volumes()) {
      if (volume.hasEphemeral()) {
        references.add(CLAIMS, pod.name() + "-" + volume.name());
      }
    }
    return Set.copyOf(references.found);
  }

  /** As deep as a pod can be: its shape was validated. */
  private void walk(JsonNode node) {
    if (node.isArray()) {
      node.forEach(this::walk);
    }
    for (var field : node.properties()) {
      var named = NAMED.get(field.getKey());
      if (named != null) {
        add(named, LocalObjectReference.of(field.getValue()).name());
      }
      var text = TEXTS.get(field.getKey());
      if (text != null && field.getValue().isTextual()) {
        add(text, field.getValue().textValue());
      }
      walk(field.getValue());
    }
  }

  private void add(String resource, String name) {
    if (!name.isEmpty()) {
      found.add(new Reference(resource, namespace, name));
    }
  }
}
