package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSetStatus;
import dev.keelson.orchestrator.types.apps.v1.RollingUpdateStatefulSetStrategy;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.autoscaling.v2.HPAScalingRules;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.coordination.v1.LeaseSpec;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeSpec;
import dev.keelson.orchestrator.types.core.v1.NodeStatus;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimSpec;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeSpec;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import dev.keelson.orchestrator.types.core.v1.TypedLocalObjectReference;
import dev.keelson.orchestrator.types.core.v1.TypedObjectReference;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.CSIDriverSpec;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.types.storage.v1.VolumeError;
import dev.keelson.orchestrator.view.View;
import java.util.List;

/**
 * Removes fields of features that are disabled in the supported version of Kubernetes, without an error (the
 * strategies' dropDisabledFields). An object that already has such a field keeps it.
 */
final class DisabledFields {
  private DisabledFields() {}

  static void dropFromVolume(PersistentVolume volume, PersistentVolume old, Release release) {
    if (!release.has(Feature.VOLUME_ATTRIBUTES_CLASS)) {
      drop(volume.spec(), old.spec(), PersistentVolumeSpec.VOLUME_ATTRIBUTES_CLASS_NAME_FIELD);
    }
  }

  /** Mirrors dataSource and dataSourceRef, and drops a source in another namespace, whose feature is off. */
  static void prepareClaim(PersistentVolumeClaim claim, PersistentVolumeClaim old, Release release) {
    var spec = claim.spec();
    var before = old.spec();
    if (!release.has(Feature.VOLUME_ATTRIBUTES_CLASS)) {
      drop(spec, before, PersistentVolumeClaimSpec.VOLUME_ATTRIBUTES_CLASS_NAME_FIELD);
    }
    // Earlier versions of Keelson stored only the field that was sent, and the spec cannot change.
    if (release == Release.V1_32 || before.hasDataSource() != before.hasDataSourceRef()) {
      return;
    }
    if (!spec.dataSourceRef().namespace().orElse("").isEmpty()) {
      drop(spec, before, PersistentVolumeClaimSpec.DATA_SOURCE_REF_FIELD);
    }
    var source = spec.dataSource();
    boolean known = List.of("/PersistentVolumeClaim", "snapshot.storage.k8s.io/VolumeSnapshot")
        .contains(source.apiGroup().orElse("") + "/" + source.kind());
    if (!known && !spec.hasDataSourceRef()) {
      drop(spec, before, PersistentVolumeClaimSpec.DATA_SOURCE_FIELD);
    }
    if (spec.hasDataSource() && !spec.hasDataSourceRef()) {
      spec.setDataSourceRef(TypedObjectReference.of(source.json()).copy());
    } else if (!spec.hasDataSource() && spec.hasDataSourceRef()) {
      spec.setDataSource(TypedLocalObjectReference.of(spec.dataSourceRef().copy().removeNamespace().json()));
    }
  }

  /** Dynamic kubelet configuration was removed. */
  static void dropFromNode(Node node, Node old, Release release) {
    if (release != Release.V1_32) {
      drop(node.spec(), old.spec(), NodeSpec.CONFIG_SOURCE_FIELD);
      drop(node.status(), old.status(), NodeStatus.CONFIG_FIELD);
    }
  }

  /** Drops the fields of CoordinatedLeaderElection. */
  static void dropFromLease(Lease lease, Lease old, Release release) {
    if (release != Release.V1_32) {
      drop(lease.spec(), old.spec(), LeaseSpec.STRATEGY_FIELD);
      drop(lease.spec(), old.spec(), LeaseSpec.PREFERRED_HOLDER_FIELD);
    }
  }

  /** Keeps only the names in a ServiceAccount's references to Secrets. */
  static void dropFromAccount(ServiceAccount account, ServiceAccount old, Release release) {
    if (release != Release.V1_32) {
      account.secrets().forEach(secret -> secret.tree().retain(ObjectReference.NAME_FIELD));
    }
  }

  /** For 1.32, all of these fields are kept, as in earlier versions of Keelson. */
  static void dropFromDriver(CSIDriver driver, CSIDriver old, Release release) {
    if (release == Release.V1_32) {
      return;
    }
    drop(driver.spec(), old.spec(), CSIDriverSpec.PREVENT_POD_SCHEDULING_IF_MISSING_FIELD); // VolumeLimitScaling
    if (!release.has(Feature.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT)) {
      drop(driver.spec(), old.spec(), CSIDriverSpec.NODE_ALLOCATABLE_UPDATE_PERIOD_SECONDS_FIELD);
    }
    if (!release.has(Feature.CSI_SERVICE_ACCOUNT_TOKEN_SECRETS)) {
      drop(driver.spec(), old.spec(), CSIDriverSpec.SERVICE_ACCOUNT_TOKEN_IN_SECRETS_FIELD);
    }
  }

  /** For 1.32, the field is kept, as in {@link #dropFromDriver}. */
  static void dropFromAttachmentStatus(VolumeAttachment attachment, VolumeAttachment old, Release release) {
    if (release != Release.V1_32 && !release.has(Feature.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT)) {
      drop(attachment.status().attachError(), old.status().attachError(), VolumeError.ERROR_CODE_FIELD);
      drop(attachment.status().detachError(), old.status().detachError(), VolumeError.ERROR_CODE_FIELD);
    }
  }

  /** For 1.32, declaredFeatures is kept, as in {@link #dropFromDriver}. */
  static void dropFromNodeStatus(Node node, Node old, Release release) {
    dropFromNode(node, old, release);
    if (release != Release.V1_32 && !release.has(Feature.NODE_DECLARED_FEATURES)) {
      drop(node.status(), old.status(), NodeStatus.DECLARED_FEATURES_FIELD);
    }
  }

  /** Applies to Deployments too, whose status has the same field. */
  static void dropFromReplicaStatus(ReplicaSet owner, ReplicaSet old, Release release) {
    if (!release.has(Feature.DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS)) {
      drop(owner.status(), old.status(), ReplicaSetStatus.TERMINATING_REPLICAS_FIELD);
    }
  }

  /** Drops the field of MaxUnavailableStatefulSet, and the gated fields of the pod template. */
  static void dropFromStatefulSet(StatefulSet set, StatefulSet old, Release release) {
    drop(set.spec().updateStrategy().rollingUpdate(), old.spec().updateStrategy().rollingUpdate(),
        RollingUpdateStatefulSetStrategy.MAX_UNAVAILABLE_FIELD);
    DisabledPodFields.dropFromSpec(set.spec().template().spec(), old.spec().template().spec(), release);
  }

  static void dropFromAutoscaler(HorizontalPodAutoscaler autoscaler, HorizontalPodAutoscaler old, Release release) {
    if (release.has(Feature.HPA_CONFIGURABLE_TOLERANCE)) {
      return;
    }
    drop(autoscaler.spec().behavior().scaleUp(), old.spec().behavior().scaleUp(), HPAScalingRules.TOLERANCE_FIELD);
    drop(autoscaler.spec().behavior().scaleDown(), old.spec().behavior().scaleDown(), HPAScalingRules.TOLERANCE_FIELD);
  }

  private static void drop(View owner, View old, String field) {
    if (owner.json().has(field) && !old.json().has(field)) {
      owner.tree().remove(field);
    }
  }
}
