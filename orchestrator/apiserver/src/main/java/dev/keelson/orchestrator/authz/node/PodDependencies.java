package dev.keelson.orchestrator.authz.node;

import dev.keelson.orchestrator.pod.PodReferences;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.HashSet;
import java.util.Set;

/** Finds the objects that a node needs to run a pod. */
final class PodDependencies {
  private static final String RESOURCE_CLAIMS = "resourceclaims";

  private final String namespace;
  private final Set<Reference> found = new HashSet<>();

  private PodDependencies(String namespace) {
    this.namespace = namespace;
  }

  static Set<Reference> of(Pod pod) {
    var needed = new PodDependencies(pod.namespace());
    var spec = pod.spec();
    needed.add("serviceaccounts", spec.serviceAccountName());
    PodReferences.secrets(spec).forEach(name -> needed.add("secrets", name));
    PodReferences.configMaps(spec).forEach(name -> needed.add("configmaps", name));
    for (var volume : spec.volumes()) {
      needed.add("persistentvolumeclaims",
          volume.hasEphemeral() ? pod.name() + "-" + volume.name() : volume.persistentVolumeClaim().claimName());
    }
    var status = pod.status();
    spec.resourceClaims().forEach(claim -> needed.add(RESOURCE_CLAIMS, claim.resourceClaimName().orElse("")));
    status.resourceClaimStatuses().forEach(claim -> needed.add(RESOURCE_CLAIMS, claim.resourceClaimName().orElse("")));
    needed.add(RESOURCE_CLAIMS, status.extendedResourceClaimStatus().resourceClaimName());
    return Set.copyOf(needed.found);
  }

  private void add(String resource, String name) {
    if (!name.isEmpty()) {
      found.add(new Reference(resource, namespace, name));
    }
  }
}
