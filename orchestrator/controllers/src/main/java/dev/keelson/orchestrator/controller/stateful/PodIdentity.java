package dev.keelson.orchestrator.controller.stateful;

import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.Templates;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimVolumeSource;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds the pod and the claims of an ordinal, with their stable names. */
final class PodIdentity {
  private PodIdentity() {}

  static String podName(StatefulSet set, int ordinal) {
    return set.name() + "-" + ordinal;
  }

  static Pod pod(StatefulSet set, int ordinal, PodTemplateSpec template, String revision) {
    var pod = Templates.pod(template, set);
    var name = podName(set, ordinal);
    var labels = pod.editMetadata().setName(name).removeGenerateName().editLabels();
    putLabels(labels, name, ordinal);
    labels.put(SetPod.REVISION, revision);
    var spec = pod.editSpec().setHostname(name);
    if (!set.spec().serviceName().isEmpty()) {
      spec.setSubdomain(set.spec().serviceName());
    }
    addClaimVolumes(spec, set, ordinal);
    return pod;
  }

  static void putLabels(Map<String, String> labels, String name, int ordinal) {
    labels.put(SetPod.NAME, name);
    labels.put(SetPod.INDEX, Integer.toString(ordinal));
  }

  /** Volumes of claims take the place of those of the same name in the template. */
  private static void addClaimVolumes(PodSpec spec, StatefulSet set, int ordinal) {
    var volumes = new ArrayList<Volume>();
    for (var template : set.spec().volumeClaimTemplates()) {
      var source = PersistentVolumeClaimVolumeSource.empty().setClaimName(claimName(set, template, ordinal));
      volumes.add(Volume.empty().setName(template.name()).setPersistentVolumeClaim(source));
    }
    for (var volume : spec.volumes()) {
      if (volumes.stream().noneMatch(own -> own.name().equals(volume.name()))) {
        volumes.add(volume);
      }
    }
    if (!volumes.isEmpty()) {
      spec.setVolumes(volumes);
    }
  }

  static String claimName(StatefulSet set, PersistentVolumeClaim template, int ordinal) {
    return template.name() + "-" + podName(set, ordinal);
  }

  /** Whether the claim's name belongs to an ordinal of the set. */
  static boolean isClaimOf(StatefulSet set, String claim) {
    return set.spec().volumeClaimTemplates().stream().map(template -> template.name() + "-")
        .anyMatch(prefix -> claim.startsWith(prefix)
            && SetPod.ordinal(set.name(), claim.substring(prefix.length())).isPresent());
  }

  /** Builds a claim. The set owns it if the retention policy deletes claims with the set. */
  static PersistentVolumeClaim claim(StatefulSet set, PersistentVolumeClaim template, int ordinal) {
    var claim = template.copy().setApiVersion("v1").setKind("PersistentVolumeClaim").removeStatus();
    var metadata = claim.editMetadata()
        .setName(claimName(set, template, ordinal))
        .setNamespace(set.namespace());
    metadata.editLabels().putAll(set.spec().selector().matchLabels());
    if (StatefulSets.deletesClaims(set)) {
      metadata.setOwnerReferences(List.of(OwnerReferences.controlledBy(set)));
    }
    return claim;
  }
}
