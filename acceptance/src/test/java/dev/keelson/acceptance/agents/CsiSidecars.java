package dev.keelson.acceptance.agents;

import static dev.keelson.acceptance.agents.StorageArray.read;
import static java.util.Objects.requireNonNull;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.CSINodeDriver;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does in the API what external-provisioner, external-attacher and external-resizer do, for the drivers of {@link
 * CsiPlugin}. A provisioned volume's ID is the name of its claim.
 */
final class CsiSidecars implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CsiSidecars.class);
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** On a claim, as in {@code NodeStageVolume=HANG}: the fault that its volume starts with. */
  private static final String FAULT = "example.com/fault";

  /** On an attachment, because a dead node's CSINode may be gone when the volume is detached. */
  private static final String NODE_ID = "csi.alpha.kubernetes.io/node-id";

  private final KubernetesClient api;
  private final StorageArray array;
  private final Semaphore changes = new Semaphore(0);
  private final Thread worker;

  private interface Reconciler<T> {
    void reconcile(T object) throws IOException;
  }

  CsiSidecars(Path kubeconfig, StorageArray array) {
    this.api = new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(kubeconfig.toFile())).build();
    this.array = array;
    var passes = List.of(follow(api.persistentVolumeClaims().inAnyNamespace(), this::provisionOrResize),
        follow(api.persistentVolumes(), this::deleteIfReleased),
        follow(api.resources(VolumeAttachment.class), this::attachOrDetach));
    this.worker = Thread.ofPlatform().name("CSI sidecars").daemon().start(() -> work(passes));
  }

  private void work(List<Runnable> passes) {
    try {
      while (true) {
        var _ = changes.tryAcquire(RETRY.toMillis(), TimeUnit.MILLISECONDS);
        changes.drainPermits();
        passes.forEach(Runnable::run);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns a pass over all objects, as they are known when it runs. */
  private <T extends HasMetadata> Runnable follow(Informable<T> objects, Reconciler<T> reconciler) {
    var informer = objects.inform(new ResourceEventHandler<T>() {
      @Override
      public void onAdd(T object) {
        changes.release();
      }

      @Override
      public void onUpdate(T before, T object) {
        changes.release();
      }

      @Override
      public void onDelete(T object, boolean isStateUnknown) {
        changes.release();
      }
    });
    return () -> informer.getStore().list().forEach(object -> {
      try {
        reconciler.reconcile(object);
      } catch (IOException | RuntimeException failed) {
        LOG.warn("Failed to reconcile {}; will retry: {}", object.getMetadata().getName(), failed.toString());
      }
    });
  }

  private void provisionOrResize(PersistentVolumeClaim claim) throws IOException {
    var annotations = claim.getMetadata().getAnnotations();
    var driver = annotations.getOrDefault("volume.kubernetes.io/storage-provisioner", "");
    var node = annotations.get("volume.kubernetes.io/selected-node");
    if (!isOurs(driver) || node == null || claim.isMarkedForDeletion()) {
      return;
    }
    if (claim.getSpec().getVolumeName() == null) {
      provision(claim, driver, node);
    } else if (claim.getStatus().getPhase().equals("Bound")) {
      resize(claim);
    }
  }

  private void provision(PersistentVolumeClaim claim, String driver, String node) throws IOException {
    var metadata = claim.getMetadata();
    if (api.persistentVolumes().withName("pvc-" + metadata.getUid()).get() != null) {
      return;
    }
    var volume = array.volume(metadata.getName());
    int bytes = request(claim).getNumericalAmount().intValueExact();
    Files.writeString(volume.size(), Integer.toString(bytes));
    if (claim.getSpec().getVolumeMode().equals("Block")) {
      Files.write(volume.disk(), new byte[bytes]);
    }
    if (metadata.getAnnotations().containsKey(FAULT)) {
      var fault = metadata.getAnnotations().get(FAULT).split("=", 2);
      Files.writeString(volume.fault(fault[0]), fault[1]);
    }
    api.resource(persistentVolume(claim, driver, node)).create();
  }

  private PersistentVolume persistentVolume(PersistentVolumeClaim claim, String driver, String node) {
    var metadata = claim.getMetadata();
    var key = registered(driver, node).getTopologyKeys().getFirst();
    var zone = api.nodes().withName(node).require().getMetadata().getLabels().get(key);
    var text = """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: pvc-%1$s, annotations: {pv.kubernetes.io/provisioned-by: %2$s}}
        spec:
          claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, uid: %1$s, namespace: %3$s, name: %4$s}
          persistentVolumeReclaimPolicy: Delete
          nodeAffinity:
            required: {nodeSelectorTerms: [{matchExpressions: [{key: %5$s, operator: In, values: [%6$s]}]}]}
          csi:
            driver: %2$s
            volumeHandle: %4$s
            fsType: ext4
            volumeAttributes: {pool: fast}
            nodeStageSecretRef: {namespace: kube-system, name: csi-stage}
            nodePublishSecretRef: {namespace: kube-system, name: csi-publish}
            nodeExpandSecretRef: {namespace: kube-system, name: csi-expand}
        """.formatted(metadata.getUid(), driver, metadata.getNamespace(), metadata.getName(), key, zone);
    var object = api.getKubernetesSerialization().unmarshal(text, PersistentVolume.class);
    var spec = object.getSpec();
    spec.setCapacity(Map.of("storage", request(claim)));
    spec.setAccessModes(claim.getSpec().getAccessModes());
    spec.setVolumeMode(claim.getSpec().getVolumeMode());
    spec.setStorageClassName(claim.getSpec().getStorageClassName());
    spec.setMountOptions(api.storage().v1().storageClasses().withName(spec.getStorageClassName()).require()
        .getMountOptions());
    return object;
  }

  /** The rest is left to the node. */
  private void resize(PersistentVolumeClaim claim) {
    var size = request(claim);
    var status = claim.getStatus();
    if (size.equals(status.getCapacity().get("storage"))
        || status.getAllocatedResourceStatuses().getOrDefault("storage", "").startsWith("NodeResize")) {
      return;
    }
    var resizing = mark(claim, "ControllerResizeInProgress", "Resizing");
    api.persistentVolumes().withName(claim.getSpec().getVolumeName()).patch(MERGE, """
        {"spec": {"capacity": {"storage": "%s"}}}""".formatted(size));
    mark(resizing, "NodeResizePending", "FileSystemResizePending");
  }

  private PersistentVolumeClaim mark(PersistentVolumeClaim claim, String state, String condition) {
    return api.resource(claim).subresource("status").patch(MERGE, """
        {"metadata": {"resourceVersion": "%s"}, "status": {"allocatedResources": {"storage": "%s"},
          "allocatedResourceStatuses": {"storage": "%s"}, "conditions": [{"type": "%s", "status": "True"}]}}"""
        .formatted(claim.getMetadata().getResourceVersion(), request(claim), state, condition));
  }

  private static Quantity request(PersistentVolumeClaim claim) {
    return requireNonNull(claim.getSpec().getResources().getRequests().get("storage"));
  }

  /** The content stays, so that a test can see that nothing was lost. */
  private void deleteIfReleased(PersistentVolume volume) throws IOException {
    if (isOurs(volume.getMetadata().getAnnotations().getOrDefault("pv.kubernetes.io/provisioned-by", ""))
        && volume.getStatus().getPhase().equals("Released")
        && !Files.exists(array.volume(handle(volume.getSpec())).attachment())) {
      api.resource(volume).delete();
    }
  }

  private void attachOrDetach(VolumeAttachment seen) throws IOException {
    var driver = seen.getSpec().getAttacher();
    if (!isOurs(driver) || (seen.getStatus().getAttached() && !seen.isMarkedForDeletion())) {
      return;
    }
    // A stale copy would repeat a step after a later one, and look like a violation.
    var attachment = api.resource(seen).get();
    if (attachment == null) {
      return;
    }
    var source = attachment.getSpec().getSource();
    var volume = array.volume(handle(source.getInlineVolumeSpec() != null ? source.getInlineVolumeSpec()
        : api.persistentVolumes().withName(source.getPersistentVolumeName()).require().getSpec()));
    if (attachment.isMarkedForDeletion()) {
      detach(attachment, volume);
    } else {
      attach(attachment, volume);
    }
  }

  private void attach(VolumeAttachment attachment, StorageArray.Volume volume) throws IOException {
    var driver = attachment.getSpec().getAttacher();
    var nodeId = registered(driver, attachment.getSpec().getNodeName()).getNodeID();
    var other = read(volume.attachment()).filter(id -> !id.equals(nodeId));
    if (other.isPresent()) {
      array.recordViolation(volume.id() + " is attached to " + nodeId + " and to " + other.get());
    }
    api.resource(attachment).patch(MERGE, """
        {"metadata": {"finalizers": ["external-attacher/%s"], "annotations": {"%s": "%s"}}}"""
        .formatted(driver.replace('.', '-'), NODE_ID, nodeId));
    Files.writeString(volume.attachment(), nodeId);
    api.resource(attachment).subresource("status").patch(MERGE, """
        {"status": {"attached": true, "attachmentMetadata": {"devicePath": "%s"}}}"""
        .formatted(volume.devicePath(nodeId)));
  }

  private void detach(VolumeAttachment attachment, StorageArray.Volume volume) throws IOException {
    var nodeId = attachment.getMetadata().getAnnotations().getOrDefault(NODE_ID, "");
    if (Files.exists(volume.staged(nodeId)) && api.nodes().withName(attachment.getSpec().getNodeName()).require()
        .getSpec().getTaints().stream().noneMatch(taint -> taint.getKey().matches(".*/(out-of-service|fenced)"))) {
      array.recordViolation(volume.id() + " is detached from " + nodeId + ", where it is staged");
    }
    if (read(volume.attachment()).equals(Optional.of(nodeId))) {
      Files.delete(volume.attachment());
    }
    api.resource(attachment).patch(MERGE, "{\"metadata\": {\"finalizers\": null}}");
  }

  /** The sidecars translate an in-tree volume themselves. */
  private static String handle(PersistentVolumeSpec volume) {
    return volume.getAzureDisk() != null ? volume.getAzureDisk().getDiskURI() : volume.getCsi().getVolumeHandle();
  }

  private CSINodeDriver registered(String driver, String node) {
    return api.storage().v1().csiNodes().withName(node).require().getSpec().getDrivers().stream()
        .filter(each -> each.getName().equals(driver)).findFirst().orElseThrow();
  }

  private static boolean isOurs(String driver) {
    return CsiPlugin.DRIVERS.stream().anyMatch(each -> each.name().equals(driver));
  }

  @Override
  public void close() {
    worker.interrupt();
    api.close();
  }
}
