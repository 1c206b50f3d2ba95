package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.core.v1.VolumeProjection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The objects that a pod's spec refers to. */
public final class PodReferences {
  private PodReferences() {}

  /** Returns the first kind that the spec refers to, named as in kube-apiserver's NodeRestriction. */
  public static Optional<String> first(PodSpec spec) {
    if (!spec.serviceAccountName().isEmpty()) {
      return Optional.of("a service account");
    }
    if (!secrets(spec).isEmpty()) {
      return Optional.of("secrets");
    }
    if (!configMaps(spec).isEmpty()) {
      return Optional.of("configmaps");
    }
    if (spec.volumes().stream().flatMap(volume -> volume.projected().sources().stream())
        .anyMatch(VolumeProjection::hasClusterTrustBundle)) {
      return Optional.of("clustertrustbundles");
    }
    if (spec.volumes().stream().anyMatch(Volume::hasPersistentVolumeClaim)) {
      return Optional.of("persistentvolumeclaims");
    }
    return spec.resourceClaims().isEmpty() ? Optional.empty() : Optional.of("resourceclaims");
  }

  /** Returns the first of the indirect references that NodeRestriction has checked since 1.34. */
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

  /** The names of the Secrets for images, environment variables and volumes. */
  public static Set<String> secrets(PodSpec spec) {
    var names = new HashSet<String>();
    spec.imagePullSecrets().forEach(secret -> names.add(secret.name()));
    for (var container : Containers.all(spec)) {
      container.envFrom().forEach(source -> names.add(source.secretRef().name()));
      container.env().forEach(variable -> names.add(variable.valueFrom().secretKeyRef().name()));
    }
    for (var volume : spec.volumes()) {
      names.add(volume.secret().secretName());
      names.add(volume.azureFile().secretName());
      volume.projected().sources().forEach(source -> names.add(source.secret().name()));
      List.of(volume.csi().nodePublishSecretRef(), volume.cephfs().secretRef(), volume.cinder().secretRef(),
          volume.flexVolume().secretRef(), volume.iscsi().secretRef(), volume.rbd().secretRef(),
          volume.scaleIO().secretRef(), volume.storageos().secretRef()).forEach(secret -> names.add(secret.name()));
    }
    names.remove("");
    return names;
  }

  /** The names of the ConfigMaps for environment variables and volumes. */
  public static Set<String> configMaps(PodSpec spec) {
    var names = new HashSet<String>();
    for (var container : Containers.all(spec)) {
      container.envFrom().forEach(source -> names.add(source.configMapRef().name()));
      container.env().forEach(variable -> names.add(variable.valueFrom().configMapKeyRef().name()));
    }
    for (var volume : spec.volumes()) {
      names.add(volume.configMap().name());
      volume.projected().sources().forEach(source -> names.add(source.configMap().name()));
    }
    names.remove("");
    return names;
  }
}
