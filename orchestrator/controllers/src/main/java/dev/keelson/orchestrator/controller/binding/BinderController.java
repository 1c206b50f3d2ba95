package dev.keelson.orchestrator.controller.binding;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.DefaultClass;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.AttributesClasses;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Binds PersistentVolumeClaims to PersistentVolumes. A key with a namespace is a claim, one without is a volume. Runs
 * on ControlLoop workers.
 */
public final class BinderController implements Controller {
  /** The interval at which an unbound claim is checked and reported again. */
  private static final Duration RECHECK = Duration.ofMinutes(1);

  private final ApiClient client;
  private final EventRecorder events;
  private final Lister<PersistentVolumeClaim> claims;
  private final Lister<PersistentVolume> volumes;
  private final Lister<StorageClass> classes;
  private final BindingWriter bindingWriter;
  private final DeletedNodes deletedNodes;
  private final FullNodes fullNodes;

  public BinderController(ControllerContext context) {
    client = context.client();
    events = context.events();
    claims = context.informers().of(PersistentVolumeClaim.TYPE);
    volumes = context.informers().of(PersistentVolume.TYPE);
    classes = context.informers().of(StorageClass.TYPE);
    bindingWriter = new BindingWriter(client);
    deletedNodes = new DeletedNodes(client, context.informers().of(Node.TYPE), events);
    fullNodes = new FullNodes(client, context.informers().of(Node.TYPE), classes, events);
  }

  @Override
  public String name() {
    return "persistentvolume-binder";
  }

  /** Watches both kinds. A free volume or a storage class enqueues all unbound claims. */
  @Override
  public void watch(Sources sources) {
    sources.onEach(PersistentVolumeClaim.TYPE);
    sources.on(PersistentVolumeClaim.TYPE, claim -> Stream.of(claim.spec().volumeName())
        .filter(name -> !name.isEmpty()).map(ObjectKey::of));
    sources.on(PersistentVolume.TYPE, volume -> Stream.concat(Stream.of(ObjectKey.of(volume)),
        PersistentVolumes.isFree(volume) ? unbound() : Stream.of(PersistentVolumes.claim(volume))));
    sources.on(StorageClass.TYPE, _ -> unbound());
    sources.on(Node.TYPE, (before, after) -> {
      if (after.isEmpty() || LocalStorage.freeBytes(after.get()) < before.map(LocalStorage::freeBytes).orElse(0L)) {
        before.map(Node::name).ifPresent(node -> waitingFor(node).forEach(sources::enqueue));
      }
    });
  }

  /** The volumes that a node has to delete, and the claims whose volumes it has to create. */
  private Stream<ObjectKey> waitingFor(String node) {
    return Stream.concat(
        volumes.all().stream().filter(volume -> PersistentVolumes.nodeToDeleteIt(volume).equals(Optional.of(node))),
        claims.all().stream().filter(claim -> VolumeClaims.selectedNode(claim).equals(node))).map(ObjectKey::of);
  }

  private Stream<ObjectKey> unbound() {
    return claims.all().stream().filter(claim -> !VolumeClaims.isBound(claim)).map(ObjectKey::of);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    if (key.namespace().isEmpty()) {
      return volumes.get(key)
          .map(volume -> syncVolume(markMigrated(PersistentVolume.TYPE, volume, VolumeAnnotations.PROVISIONED_BY)))
          .orElse(Outcome.SETTLED);
    }
    return claims.get(key)
        .map(claim -> syncClaim(markMigrated(PersistentVolumeClaim.TYPE, claim, VolumeAnnotations.PROVISIONER)))
        .orElse(Outcome.SETTLED);
  }

  /** Adds the migrated-to annotation, without which a CSI driver ignores the objects of the plugin it replaces. */
  private <T extends ApiObject> T markMigrated(ObjectType<T> type, T object, String provisionerAnnotation) {
    var driver = AzureVolumes.driverReplacing(object.annotation(provisionerAnnotation));
    if (driver.isEmpty() || driver.get().equals(object.annotation(VolumeAnnotations.MIGRATED_TO))) {
      return object;
    }
    var changed = type.view(object.copy().json());
    VolumeAnnotations.put(changed, VolumeAnnotations.MIGRATED_TO, driver.get());
    return client.update(type, changed);
  }

  private Outcome syncClaim(PersistentVolumeClaim claim) {
    var step = ClaimPlan.of(claim, volumes.all(), classes.get(ObjectKey.of(VolumeClaims.storageClass(claim))));
    if (step instanceof ClaimStep.MarkLost) {
      // The informer may have received the claim before its volume.
      step = ClaimPlan.of(claim, readVolume(claim.spec().volumeName()), Optional.empty());
    }
    if (step instanceof ClaimStep.Report && assignDefaultClass(claim)) {
      return Outcome.SETTLED;
    }
    switch (step) {
      case ClaimStep.Bind(var volume) -> {
        bindingWriter.bind(volume, claim);
        warnOfIneffectiveClass(claim, volume);
        return Outcome.SETTLED;
      }
      case ClaimStep.MarkLost(var reason, var message) -> markLost(claim, reason, message);
      case ClaimStep.Wait _ -> bindingWriter.updatePhase(claim, PersistentVolumeClaimPhase.PENDING, _ -> { });
      case ClaimStep.Report(var type, var reason, var message) -> {
        bindingWriter.updatePhase(claim, PersistentVolumeClaimPhase.PENDING, _ -> { });
        events.record(claim, type, reason, message);
      }
      case ClaimStep.Provision(var provisioner) -> requestProvisioning(claim, provisioner);
    }
    return Outcome.checkAgainAfter(RECHECK);
  }

  /** Assigns the default class to a claim created before there was one, and returns whether it did. */
  private boolean assignDefaultClass(PersistentVolumeClaim claim) {
    var name = DefaultClass.among(classes.all(), VolumeAnnotations.DEFAULT_CLASS);
    if (name.isEmpty() || !VolumeClaims.wantsDefaultClass(claim) || !claim.spec().volumeName().isEmpty()) {
      return false;
    }
    var changed = claim.copy();
    changed.editSpec().setStorageClassName(name.get());
    client.update(PersistentVolumeClaim.TYPE, changed);
    return true;
  }

  /** Warns about an attributes class on a non-CSI volume, because only a CSI resizer could apply it. */
  private void warnOfIneffectiveClass(PersistentVolumeClaim claim, PersistentVolume volume) {
    var wanted = AttributesClasses.inSpec(claim);
    if (!wanted.isEmpty() && !volume.spec().hasCsi()) {
      events.record(claim, EventType.WARNING, "VolumeModifyFailed", "VolumeAttributesClass \"" + wanted
          + "\" has no effect: volume " + volume.name() + " has no CSI driver that could apply it; remove"
          + " volumeAttributesClassName");
    }
  }

  private Collection<PersistentVolume> readVolume(String volume) {
    return volume.isEmpty() ? List.of() : find(PersistentVolume.TYPE, ObjectKey.of(volume)).stream().toList();
  }

  private void markLost(PersistentVolumeClaim claim, String reason, String message) {
    if (claim.status().phase() != PersistentVolumeClaimPhase.LOST) {
      bindingWriter.updatePhase(claim, PersistentVolumeClaimPhase.LOST,
          status -> status.removeAccessModes().removeCapacity());
      events.record(claim, EventType.WARNING, reason, message);
    }
  }

  private void requestProvisioning(PersistentVolumeClaim claim, String provisioner) {
    if (deletedNodes.reschedule(claim, provisioner) || fullNodes.reschedule(claim)) {
      return;
    }
    var annotated = claim.copy();
    VolumeAnnotations.put(annotated, VolumeAnnotations.OLD_PROVISIONER, provisioner);
    VolumeAnnotations.put(annotated, VolumeAnnotations.PROVISIONER, provisioner);
    if (!annotated.equals(claim)) {
      // The update enqueues the claim again.
      client.update(PersistentVolumeClaim.TYPE, annotated);
      return;
    }
    bindingWriter.updatePhase(claim, PersistentVolumeClaimPhase.PENDING, _ -> { });
    events.record(claim, EventType.NORMAL, "ExternalProvisioning",
        "Waiting for a volume to be created either by the external provisioner '" + provisioner
            + "' or manually by the system administrator. If volume creation is delayed, please verify that the "
            + "provisioner is running and correctly registered.");
  }

  private Outcome syncVolume(PersistentVolume volume) {
    var key = PersistentVolumes.claim(volume);
    var step = VolumePlan.of(volume, claims.get(key));
    if (!(step instanceof VolumeStep.Phase(var phase)) || phase == PersistentVolumePhase.RELEASED) {
      step = VolumePlan.of(volume, find(PersistentVolumeClaim.TYPE, key));
    }
    switch (step) {
      case VolumeStep.Phase(var phase) -> {
        bindingWriter.updatePhase(volume, phase, "");
        if (phase == PersistentVolumePhase.RELEASED) {
          deletedNodes.deleteIfAbandoned(volume);
        }
      }
      case VolumeStep.Unbind _ -> bindingWriter.unbind(volume);
      case VolumeStep.Fail(var reason, var message) -> {
        if (volume.status().phase() != PersistentVolumePhase.FAILED) {
          bindingWriter.updatePhase(volume, PersistentVolumePhase.FAILED, message);
          events.record(volume, EventType.WARNING, reason, message);
        }
      }
      // Changes of the volume also enqueue its claim; the claim continues when both are in the cache.
      case VolumeStep.AwaitClaim _ -> { }
    }
    return Outcome.SETTLED;
  }

  /** Reads from the API server instead of the cache, before an irreversible step. */
  private <T extends ApiObject> Optional<T> find(ObjectType<T> type, ObjectKey key) {
    return client.find(type, key).filter(object -> !object.uid().isEmpty());
  }
}
