package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.csi.mount.PodVolume;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.selector.NodeSelector;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * PersistentVolumeClaims and ephemeral volumes, whose claim is named after the pod. The pod's directory contains a link
 * to the data; deleting the directory never follows links. The volumes of CSI drivers go to {@link DriverVolume}, and
 * exports to {@link Nfs}.
 */
final class Claim implements VolumeKind {
  /** In names of directories. */
  static final String KIND = "local-volume";

  private final ReferencedObjects objects;
  private final String node;
  private final ClaimGroups groups;
  private final DriverVolume drivers;
  private final Nfs nfs;

  /** By the path of the data: whether a pod is the first user of a volume must not change until it has its link. */
  private final KeyedLocks<Path> busy = new KeyedLocks<>();

  Claim(ReferencedObjects objects, String node, ClaimGroups groups, DriverVolume drivers, Nfs nfs) {
    this.objects = objects;
    this.node = node;
    this.groups = groups;
    this.drivers = drivers;
    this.nfs = nfs;
  }

  @Override
  public void prepare(PodDirectory directory, ObjectNode pod, JsonNode volume)
      throws ConfigFailure, IOException, InterruptedException {
    var link = link(directory, volume);
    if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) || drivers.isReady(pod, volume)
        || nfs.isMounted(directory, volume)) {
      return;
    }
    var claim = claim(pod, volume);
    var bound = persistentVolume(claim);
    checkNode(bound);
    boolean block = checkMode(pod, volume, bound);
    var ofDriver = ofDriver(pod, volume, claim, bound);
    if (ofDriver.isPresent()) {
      drivers.request(directory, ofDriver.get(), true);
      return;
    }
    if (!block && bound.path("spec").has(Nfs.KIND)) {
      nfs.prepareClaim(directory, pod, volume, bound);
      return;
    }
    var data = block ? device(bound.path("spec")) : data(bound.path("spec"));
    busy.lock(data);
    try {
      if (!block && !bound.path("spec").has("hostPath")) { // as in kubelet, fsGroup does not apply to hostPath volumes
        groups.apply(directory, pod, Metadata.name(bound), data, isReadOnly(volume));
      }
      Files.createDirectories(link.getParent());
      Files.createSymbolicLink(link, data);
    } finally {
      busy.unlock(data);
    }
  }

  /** A driver's volume may have been expanded, or may have to be published again. */
  @Override
  public void refresh(PodDirectory directory, ObjectNode pod, JsonNode volume)
      throws ConfigFailure, IOException, InterruptedException {
    if (drivers.isRequested(directory, volume)) {
      var claim = claim(pod, volume);
      var ofDriver = ofDriver(pod, volume, claim, persistentVolume(claim));
      if (ofDriver.isPresent()) {
        drivers.request(directory, ofDriver.get(), false);
      }
    }
  }

  /** A claim that the pod lists several times is published once, and writable if any of them is. */
  private Optional<PodVolume> ofDriver(ObjectNode pod, JsonNode volume, ObjectNode claim, JsonNode bound) {
    return CsiVolume.of(bound).map(csi -> PodVolume.claimed(pod, volume.path("name").asText(), csi, claim,
        pod.at("/spec/volumes").valueStream().filter(other -> name(pod, other).equals(Metadata.name(claim)))
            .allMatch(this::isReadOnly)));
  }

  /** Returns whether it is a raw block volume. */
  private static boolean checkMode(ObjectNode pod, JsonNode volume, JsonNode bound) throws ConfigFailure {
    var mode = bound.path("spec").path("volumeMode").asText("Filesystem");
    var wrong = mode.equals("Block") ? "volumeMounts" : "volumeDevices";
    if (UsedVolumes.isIn(pod, wrong, volume)) {
      throw new ConfigFailure(
          "volume " + volume.path("name").asText() + " has volumeMode " + mode + ", but is specified in " + wrong);
    }
    return mode.equals("Block");
  }

  /** A pod may name its node without the scheduler. On another node, the same path has somebody else's data. */
  private void checkNode(JsonNode volume) throws ConfigFailure, InterruptedException {
    var required = volume.path("spec").path("nodeAffinity").path("required");
    if (required.isObject() && objects.object(ResourceTypes.NODES, ObjectKey.of(node))
        .filter(found -> NodeSelector.matches(required, found)).isEmpty()) {
      throw new ConfigFailure("the node affinity of persistentvolume \"" + Metadata.name(volume)
          + "\" does not match node \"" + node + "\"");
    }
  }

  static boolean isClaim(JsonNode volume) {
    return volume.has("persistentVolumeClaim") || volume.has("ephemeral");
  }

  /** The name of the PersistentVolumeClaim behind a volume. */
  static String name(ObjectNode pod, JsonNode volume) {
    return volume.path("persistentVolumeClaim").path("claimName")
        .asText(Metadata.name(pod) + "-" + volume.path("name").asText());
  }

  private ObjectNode claim(ObjectNode pod, JsonNode volume) throws ConfigFailure, InterruptedException {
    var name = name(pod, volume);
    var key = new ObjectKey(Metadata.namespace(pod), name);
    var claim = objects.object(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, key)
        .orElseThrow(() -> new ConfigFailure("persistentvolumeclaim \"" + name + "\" not found"));
    var uid = Metadata.uid(pod);
    if (volume.has("ephemeral") && claim.path("metadata").path("ownerReferences").valueStream()
        .noneMatch(owner -> owner.path("controller").asBoolean() && owner.path("uid").asText().equals(uid))) {
      throw new ConfigFailure("PVC " + key.namespace() + "/" + name + " was not created for pod " + key.namespace()
          + "/" + Metadata.name(pod) + " (pod is not owner)");
    }
    return claim;
  }

  private JsonNode persistentVolume(ObjectNode claim) throws ConfigFailure, InterruptedException {
    var name = Metadata.name(claim);
    var bound = claim.path("spec").path("volumeName").asText("");
    if (bound.isEmpty() || !claim.path("status").path("phase").asText("").equals("Bound")) {
      throw new ConfigFailure("persistentvolumeclaim \"" + name + "\" is not bound yet");
    }
    var found = objects.object(ResourceTypes.PERSISTENT_VOLUMES, ObjectKey.of(bound))
        .orElseThrow(() -> new ConfigFailure("persistentvolume \"" + bound + "\" not found"));
    if (!found.path("spec").path("claimRef").path("uid").asText().equals(Metadata.uid(claim))) {
      throw new ConfigFailure("persistentvolume \"" + bound + "\" is bound to a claim other than \"" + name + "\"");
    }
    return found;
  }

  private static Path device(JsonNode spec) throws ConfigFailure, IOException {
    if (!spec.has("local")) {
      throw new ConfigFailure("volumeMode Block requires a PersistentVolume of type csi or local");
    }
    var path = Path.of(spec.path("local").path("path").asText());
    HostPath.check(path, HostPath.BLOCK);
    return path;
  }

  private static Path data(JsonNode spec) throws ConfigFailure, IOException {
    if (spec.has("hostPath")) {
      var path = Path.of(spec.path("hostPath").path("path").asText());
      var type = spec.path("hostPath").path("type").asText("");
      HostPath.check(path, type.isEmpty() ? HostPath.DIRECTORY_OR_CREATE : type);
      return path;
    }
    if (spec.has("local")) {
      var path = Path.of(spec.path("local").path("path").asText());
      HostPath.check(path, HostPath.DIRECTORY);
      return path;
    }
    throw Unsupported.kind(spec);
  }

  @Override
  public Path place(PodDirectory directory, JsonNode volume) throws IOException {
    if (nfs.has(directory, volume)) {
      return nfs.place(directory, volume);
    }
    return drivers.isRequested(directory, volume) ? drivers.place(directory, volume)
        : Files.readSymbolicLink(link(directory, volume));
  }

  private static Path link(PodDirectory directory, JsonNode volume) {
    return directory.volume(KIND, volume.path("name").asText());
  }

  @Override
  public boolean isReadOnly(JsonNode volume) {
    return volume.path("persistentVolumeClaim").path("readOnly").asBoolean(false);
  }
}
