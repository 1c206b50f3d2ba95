package dev.keelson.orchestrator.rules.storage;

import dev.keelson.orchestrator.rules.check.DriverNames;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.AzureFilePersistentVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.CSIPersistentVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.CephFSPersistentVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.CinderPersistentVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.FlexPersistentVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.GlusterfsPersistentVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.HostPathVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.ISCSIPersistentVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.ISCSIVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.LocalVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.NFSVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.StorageOSPersistentVolumeSourceField;
import dev.keelson.orchestrator.rules.pod.InTreeVolumes;
import dev.keelson.orchestrator.rules.pod.PodRules;
import java.util.List;
import java.util.stream.Stream;

/** Validates the source of a persistent volume. */
final class VolumeSources {
  private VolumeSources() {}

  static void check(PersistentVolumeSpecField spec, String volumeName) {
    // In Kubernetes' order: of several sources, the first counts and the others are errors.
    var sources = Stream.of(spec.hostPath(), spec.gcePersistentDisk(), spec.awsElasticBlockStore(), spec.glusterfs(),
        spec.flocker(), spec.nfs(), spec.rbd(), spec.quobyte(), spec.cephfs(), spec.iscsi(), spec.cinder(), spec.fc(),
        spec.flexVolume(), spec.azureFile(), spec.vsphereVolume(), spec.photonPersistentDisk(), spec.portworxVolume(),
        spec.azureDisk(), spec.scaleIO(), spec.local(), spec.storageos(), spec.csi())
        .filter(FieldValue::present).toList();
    if (sources.isEmpty()) {
      spec.required("must specify a volume type");
      return;
    }
    for (var other : sources.subList(1, sources.size())) {
      if (other instanceof FlexPersistentVolumeSourceField && !spec.legacyRules()) {
        PodRules.volumeSource(spec, other.fieldName()); // Kubernetes validates this one instead of reporting it
      } else {
        (other instanceof CephFSPersistentVolumeSourceField ? spec.pseudoField("cephFS") : other)
            .forbidden("may not specify more than 1 volume type");
      }
    }
    var source = sources.getFirst();
    switch (source) {
      case LocalVolumeSourceField local -> {
        Values.requiredText(local.pathField());
        if (!spec.legacyRules() && List.of(local.pathField().text().split("/", -1)).contains("..")) {
          local.pathField().invalid("must not contain '..'");
        }
        if (!spec.nodeAffinity().present()) {
          spec.nodeAffinity().required("Local volume requires node affinity");
        }
      }
      case CSIPersistentVolumeSourceField csi -> csi(csi);
      case HostPathVolumeSourceField _, NFSVolumeSourceField _ -> PodRules.volumeSource(spec, source.fieldName());
      default -> {
        if (!spec.legacyRules()) {
          inTree(spec, source, volumeName);
        }
      }
    }
    if (spec.hostPath().pathField().is("/") && spec.persistentVolumeReclaimPolicy().is("Recycle")) {
      spec.persistentVolumeReclaimPolicy().forbidden("may not be 'recycle' for a hostPath mount of '/'");
    }
  }

  /** Checks an in-tree source as in a pod, but references need a namespace, and iSCSI has errors of its own. */
  private static void inTree(PersistentVolumeSpecField spec, FieldValue source, String volumeName) {
    if (source instanceof ISCSIPersistentVolumeSourceField) {
      var iscsi = ISCSIVolumeSourceField.of(source);
      iscsi(iscsi);
      InTreeVolumes.iscsiInterface(iscsi, volumeName, iscsi.targetPortal().shownAs(iscsi.pseudoField("targetportal")));
      return;
    }
    PodRules.volumeSource(spec, source.fieldName());
    switch (source) {
      case CinderPersistentVolumeSourceField cinder when cinder.secretRef().present() ->
          Values.requiredText(cinder.secretRef().namespace());
      case StorageOSPersistentVolumeSourceField storageos when storageos.secretRef().present() ->
          Values.requiredText(storageos.secretRef().namespace());
      case AzureFilePersistentVolumeSourceField azure when azure.secretNamespace().present() ->
          Values.requiredText(azure.secretNamespace());
      case GlusterfsPersistentVolumeSourceField gluster when gluster.endpointsNamespace().present() ->
          Values.label(gluster.endpointsNamespace());
      default -> { }
    }
  }

  private static void iscsi(ISCSIVolumeSourceField source) {
    Stream.of(source.targetPortal(), source.iqn()).forEach(Values::requiredText);
    PodRules.iscsi(source);
    if (source.secretRef().present()) {
      Values.requiredText(source.secretRef().name());
    }
  }

  private static void csi(CSIPersistentVolumeSourceField source) {
    Values.requiredText(source.volumeHandle());
    if (source.legacyRules()) {
      Values.requiredText(source.driver());
      return;
    }
    DriverNames.check(source.driver());
    for (var secret : Stream.of(source.controllerPublishSecretRef(), source.controllerExpandSecretRef(),
        source.nodePublishSecretRef(), source.nodeExpandSecretRef()).filter(FieldValue::present).toList()) {
      Stream.of(secret.name(), secret.namespace()).forEach(Values::requiredText);
      Stream.of(secret.name()).filter(name -> !name.blank()).forEach(Values::subdomain);
      Stream.of(secret.namespace()).filter(name -> !name.blank()).forEach(Values::label);
    }
  }
}
