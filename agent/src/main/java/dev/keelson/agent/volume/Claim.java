package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.selector.NodeSelector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * PersistentVolumeClaims and ephemeral volumes, whose claim is named after the pod. The pod's directory contains a link
 * to the data; deleting the directory never follows links.
 */
final class Claim implements VolumeKind {
  /** In names of directories. */
  static final String KIND = "local-volume";

  private final ReferencedObjects objects;
  private final String node;
  private final ClaimGroups groups;

  /** By the path of the data: whether a pod is the first user of a volume must not change until it has its link. */
  private final KeyedLocks<Path> busy = new KeyedLocks<>();

  Claim(ReferencedObjects objects, String node, ClaimGroups groups) {
    this.objects = objects;
    this.node = node;
    this.groups = groups;
  }

  @Override
  public void prepare(PodDirectory directory, ObjectNode pod, JsonNode volume)
      throws ConfigFailure, IOException, InterruptedException {
    var link = link(directory, volume);
    if (Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    var bound = persistentVolume(pod, volume);
    checkNode(bound);
    var data = data(bound.path("spec"));
    busy.lock(data);
    try {
      if (!bound.path("spec").has("hostPath")) { // as in kubelet, fsGroup does not apply to hostPath volumes
        groups.apply(directory, pod, Metadata.name(bound), data, isReadOnly(volume));
      }
      Files.createDirectories(link.getParent());
      Files.createSymbolicLink(link, data);
    } finally {
      busy.unlock(data);
    }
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

  /** The name of the PersistentVolumeClaim behind a volume. */
  static String name(ObjectNode pod, JsonNode volume) {
    return volume.path("persistentVolumeClaim").path("claimName")
        .asText(Metadata.name(pod) + "-" + volume.path("name").asText());
  }

  private JsonNode persistentVolume(ObjectNode pod, JsonNode volume) throws ConfigFailure, InterruptedException {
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

  private static Path data(JsonNode spec) throws ConfigFailure, IOException {
    if (spec.path("volumeMode").asText("").equals("Block")) {
      throw new ConfigFailure("the claim's volume has volumeMode Block, which is not supported; use Filesystem");
    }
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
    return Files.readSymbolicLink(link(directory, volume));
  }

  private static Path link(PodDirectory directory, JsonNode volume) {
    return directory.volume(KIND, volume.path("name").asText());
  }

  @Override
  public boolean isReadOnly(JsonNode volume) {
    return volume.path("persistentVolumeClaim").path("readOnly").asBoolean(false);
  }
}
