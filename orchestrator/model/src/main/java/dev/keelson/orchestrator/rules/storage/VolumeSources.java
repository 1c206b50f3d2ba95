package dev.keelson.orchestrator.rules.storage;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.pod.PodRules;
import java.util.List;
import java.util.stream.Stream;

/** Validates the source of a persistent volume. */
final class VolumeSources {
  /** In Kubernetes' order: of several sources, the first counts and the others are errors. */
  private static final List<String> TYPES = List.of("hostPath", "gcePersistentDisk", "awsElasticBlockStore",
      "glusterfs", "flocker", "nfs", "rbd", "quobyte", "cephfs", "iscsi", "cinder", "fc", "flexVolume", "azureFile",
      "vsphereVolume", "photonPersistentDisk", "portworxVolume", "azureDisk", "scaleIO", "local", "storageos", "csi");
  private static final List<String> SECRETS = List.of(
      "controllerPublishSecretRef", "controllerExpandSecretRef", "nodePublishSecretRef", "nodeExpandSecretRef");

  private VolumeSources() {}

  static boolean hasSource(FieldValue spec) {
    return TYPES.stream().anyMatch(type -> spec.at(type).present());
  }

  static void check(FieldValue spec) {
    var types = TYPES.stream().filter(type -> spec.at(type).present()).toList();
    if (types.isEmpty()) {
      spec.required("must specify a volume type");
      return;
    }
    types.stream().skip(1).map(type -> type.equals("cephfs") ? "cephFS" : type)
        .forEach(type -> spec.at(type).forbidden("may not specify more than 1 volume type"));
    var type = types.getFirst();
    var source = spec.at(type);
    switch (type) {
      case "local" -> {
        Values.requiredText(source.at("path"));
        if (!spec.at("nodeAffinity").present()) {
          spec.at("nodeAffinity").required("Local volume requires node affinity");
        }
      }
      case "csi" -> csi(source);
      case "hostPath", "nfs" -> PodRules.volumeSource(spec, type);
      default -> {
        if (spec.exact()) {
          PodRules.volumeSource(spec, type);
        }
      }
    }
    if (spec.at("hostPath", "path").is("/") && spec.at("persistentVolumeReclaimPolicy").is("Recycle")) {
      spec.at("persistentVolumeReclaimPolicy").forbidden("may not be 'recycle' for a hostPath mount of '/'");
    }
  }

  private static void csi(FieldValue source) {
    Values.requiredText(source.at("volumeHandle"));
    if (!source.exact()) {
      Values.requiredText(source.at("driver"));
      return;
    }
    StorageClasses.driverName(source.at("driver"));
    for (var secret : SECRETS.stream().map(source::at).filter(FieldValue::present).toList()) {
      Stream.of("name", "namespace").map(secret::at).forEach(Values::requiredText);
      Stream.of(secret.at("name")).filter(name -> !name.blank()).forEach(Values::subdomain);
      Stream.of(secret.at("namespace")).filter(name -> !name.blank()).forEach(Values::label);
    }
  }
}
