package dev.keelson.agent.hollow;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.informer.Informer;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.Backoff;
import java.time.InstantSource;
import java.util.List;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and deletes PersistentVolumes for claims, without any storage behind them. Its keys are claims, which have a
 * namespace, and volumes, which have none.
 */
public final class HollowVolumes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HollowVolumes.class);

  /** Names provisioner, driver and, without the domain, the class. */
  static final String PROVISIONER = "hollow.keelson.dev";

  private static final String CLASS = "hollow";
  private static final String DEFAULT = "storageclass.kubernetes.io/is-default-class";

  private final ApiClient client;
  private final Informer claims;
  private final Informer volumes;
  private final WorkQueue<ObjectKey> due;
  private final Thread worker;

  private HollowVolumes(ApiClient client, InstantSource clock, RandomGenerator random) {
    this.client = client;
    due = new WorkQueue<>(clock, Backoff.USUAL);
    claims = Informer.start(client, ResourceTypes.PERSISTENT_VOLUME_CLAIMS, Selection.ALL, random);
    volumes = Informer.start(client, ResourceTypes.PERSISTENT_VOLUMES, Selection.ALL, random);
    for (var informer : List.of(claims, volumes)) {
      informer.listen((_, after) -> after.map(ObjectKey::of).ifPresent(due::add));
    }
    worker = Thread.ofVirtual().name("hollow-volumes").start(this::work);
  }

  /** Creates the driver and the storage class unless they exist, and starts. */
  public static HollowVolumes start(ApiClient client, InstantSource clock, RandomGenerator random) {
    // Nobody would process the VolumeAttachments of these volumes.
    var driver = JsonNodeFactory.instance.objectNode();
    driver.putObject("metadata").put("name", PROVISIONER);
    driver.putObject("spec").put("attachRequired", false);
    client.createIfAbsent(ResourceTypes.CSI_DRIVERS, "", driver);
    var classes = client.list(ResourceTypes.STORAGE_CLASSES, Selection.ALL).items();
    if (classes.stream().noneMatch(each -> Metadata.name(each).equals(CLASS))) {
      boolean first = classes.stream().noneMatch(each -> annotation(each, DEFAULT).equals("true"));
      client.createIfAbsent(ResourceTypes.STORAGE_CLASSES, "", storageClass(first));
    }
    return new HollowVolumes(client, clock, random);
  }

  private static ObjectNode storageClass(boolean first) {
    var object = JsonNodeFactory.instance.objectNode().put("provisioner", PROVISIONER);
    object.putObject("metadata").put("name", CLASS).putObject("annotations").put(DEFAULT, Boolean.toString(first));
    return object;
  }

  private void work() {
    try {
      for (var key = due.take(); key.isPresent(); key = due.take()) {
        look(key.get());
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void look(ObjectKey key) {
    try {
      if (key.namespace().isEmpty()) {
        volumes.indexer().get(key).filter(HollowVolumes::isLeft).ifPresent(this::delete);
      } else {
        claims.indexer().get(key).filter(HollowVolumes::asks).ifPresent(this::make);
      }
      due.forget(key);
    } catch (Refusal | Unreachable failed) {
      LOG.atWarn().addKeyValue("key", key)
          .log("Failed to provision or delete a volume; will retry: {}", failed.getMessage());
      due.addAfterFailure(key);
    } finally {
      due.done(key);
    }
  }

  private static boolean asks(ObjectNode claim) {
    return annotation(claim, "volume.kubernetes.io/storage-provisioner").equals(PROVISIONER)
        && claim.path("spec").path("volumeName").asText("").isEmpty()
        && !Metadata.isDeleting(claim);
  }

  private void make(ObjectNode claim) {
    var kind = client.get(ResourceTypes.STORAGE_CLASSES,
        ObjectKey.of(claim.path("spec").path("storageClassName").asText("")));
    client.createIfAbsent(ResourceTypes.PERSISTENT_VOLUMES, "", volume(claim, kind));
  }

  private static ObjectNode volume(ObjectNode claim, ObjectNode kind) {
    // Named after the claim's uid, so that retries create only one volume.
    var uid = Metadata.uid(claim);
    var volume = JsonNodeFactory.instance.objectNode();
    volume.putObject("metadata").put("name", "pvc-" + uid)
        .putObject("annotations").put("pv.kubernetes.io/provisioned-by", PROVISIONER);
    var desired = claim.path("spec");
    var spec = volume.putObject("spec").put("storageClassName", Metadata.name(kind))
        .put("persistentVolumeReclaimPolicy", kind.path("reclaimPolicy").asText("Delete"))
        .put("volumeMode", desired.path("volumeMode").asText("Filesystem"));
    spec.set("accessModes", desired.path("accessModes").deepCopy());
    spec.putObject("capacity").set("storage", desired.path("resources").path("requests").path("storage"));
    spec.putObject("csi").put("driver", PROVISIONER).put("volumeHandle", uid);
    spec.putObject("claimRef").put("kind", "PersistentVolumeClaim").put("apiVersion", "v1")
        .put("namespace", Metadata.namespace(claim)).put("name", Metadata.name(claim)).put("uid", uid);
    return volume;
  }

  private static boolean isLeft(ObjectNode volume) {
    return annotation(volume, "pv.kubernetes.io/provisioned-by").equals(PROVISIONER)
        && volume.path("status").path("phase").asText("").equals("Released")
        && volume.path("spec").path("persistentVolumeReclaimPolicy").asText("").equals("Delete")
        && !Metadata.isDeleting(volume);
  }

  private void delete(ObjectNode volume) {
    client.deleteIfThere(ResourceTypes.PERSISTENT_VOLUMES, ObjectKey.of(volume),
        Deletion.usual().ifUid(Metadata.uid(volume)));
  }

  private static String annotation(ObjectNode object, String name) {
    return object.path("metadata").path("annotations").path(name).asText("");
  }

  @Override
  public void close() {
    due.close();
    worker.interrupt();
    claims.close();
    volumes.close();
  }
}
