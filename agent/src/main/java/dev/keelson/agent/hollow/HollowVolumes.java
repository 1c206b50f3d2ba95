package dev.keelson.agent.hollow;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeReclaimPolicy;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.time.InstantSource;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and deletes PersistentVolumes for claims, without any storage behind them. Its keys are claims, which have a
 * namespace, and volumes, which have none. The worker "hollow-volumes" handles them one at a time.
 */
public final class HollowVolumes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HollowVolumes.class);

  /** The name of the provisioner and the CSI driver. */
  static final String PROVISIONER = "hollow.keelson.dev";

  private static final String CLASS = "hollow";
  private static final String DEFAULT_ANNOTATION = "storageclass.kubernetes.io/is-default-class";

  private final ApiClient client;
  private final TypedInformer<PersistentVolumeClaim> claims;
  private final TypedInformer<PersistentVolume> volumes;
  private final WorkQueue<ObjectKey> due;
  private final Worker worker;

  private HollowVolumes(ApiClient client, InstantSource clock, RandomGenerator random) {
    this.client = client;
    due = new WorkQueue<>(clock, Backoff.DEFAULT);
    claims = TypedInformer.start(client, PersistentVolumeClaim.TYPE, Selection.ALL, random);
    volumes = TypedInformer.start(client, PersistentVolume.TYPE, Selection.ALL, random);
    claims.listen((_, after) -> after.map(ObjectKey::of).ifPresent(due::add));
    volumes.listen((_, after) -> after.map(ObjectKey::of).ifPresent(due::add));
    worker = Workers.SYSTEM.named("hollow-volumes").start(due.drainTo(this::reconcile));
  }

  /** Creates the driver and the storage class unless they exist, and starts. */
  public static HollowVolumes start(ApiClient client, InstantSource clock, RandomGenerator random) {
    // Nobody would process the VolumeAttachments of these volumes.
    var driver = CSIDriver.empty();
    driver.editMetadata().setName(PROVISIONER);
    driver.editSpec().setAttachRequired(false);
    client.createIfAbsent(CSIDriver.TYPE, "", driver);
    var classes = client.list(StorageClass.TYPE, Selection.ALL);
    if (classes.stream().noneMatch(each -> each.name().equals(CLASS))) {
      boolean isDefault = classes.stream().noneMatch(each -> each.annotation(DEFAULT_ANNOTATION).equals("true"));
      client.createIfAbsent(StorageClass.TYPE, "", storageClass(isDefault));
    }
    return new HollowVolumes(client, clock, random);
  }

  private static StorageClass storageClass(boolean isDefault) {
    var object = StorageClass.empty().setProvisioner(PROVISIONER);
    object.editMetadata().setName(CLASS).editAnnotations().put(DEFAULT_ANNOTATION, Boolean.toString(isDefault));
    return object;
  }

  private void reconcile(ObjectKey key) {
    try {
      if (key.namespace().isEmpty()) {
        volumes.lister().get(key).filter(HollowVolumes::isReleased).ifPresent(this::delete);
      } else {
        claims.lister().get(key).filter(HollowVolumes::needsVolume).ifPresent(this::provision);
      }
      due.forget(key);
    } catch (Refusal | Unreachable failed) {
      LOG.atWarn().addKeyValue("key", key)
          .log("Failed to provision or delete a volume; will retry: {}", failed.getMessage());
      due.addAfterFailure(key);
    }
  }

  private static boolean needsVolume(PersistentVolumeClaim claim) {
    return claim.annotation(VolumeAnnotations.PROVISIONER).equals(PROVISIONER)
        && claim.spec().volumeName().isEmpty() && !claim.isDeleting();
  }

  private void provision(PersistentVolumeClaim claim) {
    var kind = client.get(StorageClass.TYPE, ObjectKey.of(claim.spec().storageClassName().orElse("")));
    client.createIfAbsent(PersistentVolume.TYPE, "", volume(claim, kind));
  }

  private static PersistentVolume volume(PersistentVolumeClaim claim, StorageClass kind) {
    // Named after the claim's uid, so that retries create only one volume.
    var uid = claim.uid();
    var volume = PersistentVolume.empty();
    volume.editMetadata().setName(PersistentVolumes.nameFor(uid)).editAnnotations()
        .put(VolumeAnnotations.PROVISIONED_BY, PROVISIONER);
    var desired = claim.spec();
    var spec = volume.editSpec().setStorageClassName(kind.name())
        .setPersistentVolumeReclaimPolicy(kind.reclaimPolicy().orElse(PersistentVolumeReclaimPolicy.DELETE))
        .setVolumeMode(desired.volumeMode().orElse(PersistentVolumeMode.FILESYSTEM))
        .setAccessModes(desired.accessModes());
    spec.editCapacity().texts().put("storage", desired.resources().requests().texts().getOrZero("storage"));
    spec.editCsi().setDriver(PROVISIONER).setVolumeHandle(uid);
    spec.editClaimRef().setKind("PersistentVolumeClaim").setApiVersion("v1")
        .setNamespace(claim.namespace()).setName(claim.name()).setUid(uid);
    return volume;
  }

  private static boolean isReleased(PersistentVolume volume) {
    return volume.annotation(VolumeAnnotations.PROVISIONED_BY).equals(PROVISIONER)
        && volume.status().phase() == PersistentVolumePhase.RELEASED
        && volume.spec().persistentVolumeReclaimPolicy() == PersistentVolumeReclaimPolicy.DELETE
        && !volume.isDeleting();
  }

  private void delete(PersistentVolume volume) {
    client.deleteIfExists(PersistentVolume.TYPE, ObjectKey.of(volume), Deletion.defaults().ifUid(volume.uid()));
  }

  @Override
  public void close() {
    due.close();
    worker.cancel();
    claims.close();
    volumes.close();
  }
}
