package dev.keelson.orchestrator.authz.node;

import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.SecretReference;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the objects that the pods of each node use. A watch updates it with pods, volumes, attachments and slices,
 * one at a time for each kind; any thread may read.
 *
 * <p>For each node and object, it counts the pods that use it. Volumes are linked to the claims that they are bound to.
 */
public final class NodeIndex {
  private static final String MIRROR = "kubernetes.io/config.mirror";

  private record PodUses(String node, Set<Reference> uses) {}

  private record Volume(Reference claim, Set<Reference> secrets) {}

  private final Map<String, PodUses> pods = new ConcurrentHashMap<>();
  private final Map<String, Map<Reference, Integer>> users = new ConcurrentHashMap<>();
  private final Map<String, Volume> volumes = new ConcurrentHashMap<>();
  private final Map<Reference, Set<String>> volumesOfSecrets = new ConcurrentHashMap<>();
  private final Map<String, String> attachments = new ConcurrentHashMap<>();
  private final Map<String, String> slices = new ConcurrentHashMap<>();

  /** Adds or replaces a pod. Terminated pods and mirror pods give access to no other objects. */
  public void putPod(Pod pod) {
    var node = pod.spec().nodeName();
    boolean idle = PodPhases.isTerminal(pod) || pod.metadata().annotations().containsKey(MIRROR);
    replacePod(key(pod), node.isEmpty() ? null : new PodUses(node, idle ? Set.of() : PodDependencies.of(pod)));
  }

  public void removePod(Pod pod) {
    replacePod(key(pod), null);
  }

  private void replacePod(String key, @Nullable PodUses now) {
    var before = now == null ? pods.remove(key) : pods.put(key, now);
    if (Objects.equals(now, before)) {
      return;
    }
    // In this order, a reader never misses an object that the pod keeps using.
    if (now != null) {
      count(now, 1);
    }
    if (before != null) {
      count(before, -1);
    }
  }

  private void count(PodUses pod, int change) {
    var counts = users.computeIfAbsent(pod.node, _ -> new ConcurrentHashMap<>());
    pod.uses.forEach(use -> counts.merge(use, change, (count, _) -> count + change == 0 ? null : count + change));
  }

  public void putVolume(PersistentVolume volume) {
    removeVolume(volume);
    var claim = volume.spec().claimRef();
    var secrets = new HashSet<Reference>();
    for (var source : volume.spec().json()) {
      for (var field : source.properties()) {
        // The secrets of a CSI driver's controller are for the storage system's API, which nodes do not call.
        if (field.getKey().endsWith("ecretRef") && !field.getKey().startsWith("controller")
            && field.getValue().isObject()) {
          var secret = SecretReference.of(field.getValue());
          var namespace = secret.hasNamespace() ? secret.namespace() : claim.namespace();
          secrets.add(new Reference("secrets", namespace, secret.name()));
        }
      }
    }
    var share = volume.spec().azureFile();
    if (share.isPresent()) {
      secrets.add(new Reference("secrets", share.secretNamespace().orElse(claim.namespace()), share.secretName()));
    }
    volumes.put(volume.name(), new Volume(new Reference("persistentvolumeclaims",
        claim.namespace(), claim.name()), secrets));
    secrets.forEach(secret -> link(secret, volume.name()));
  }

  public void removeVolume(PersistentVolume volume) {
    var before = volumes.remove(volume.name());
    if (before != null) {
      before.secrets.forEach(secret -> unlink(secret, volume.name()));
    }
  }

  public void putAttachment(VolumeAttachment attachment) {
    attachments.put(attachment.name(), attachment.spec().nodeName());
  }

  public void removeAttachment(VolumeAttachment attachment) {
    attachments.remove(attachment.name());
  }

  public void putSlice(ResourceSlice slice) {
    slices.put(slice.name(), slice.spec().nodeName().orElse(""));
  }

  public void removeSlice(ResourceSlice slice) {
    slices.remove(slice.name());
  }

  /** Whether the object belongs to the node or is used by one of its pods. */
  boolean uses(String node, Reference object) {
    return switch (object.resource()) {
      case "pods" -> runs(node, object);
      case "volumeattachments" -> node.equals(attachments.get(object.name()));
      case "resourceslices" -> node.equals(slices.get(object.name()));
      case "persistentvolumes" -> usesVolume(node, object.name());
      case "secrets" -> usesDirectly(node, object)
          || volumesOfSecrets.getOrDefault(object, Set.of()).stream().anyMatch(volume -> usesVolume(node, volume));
      default -> usesDirectly(node, object);
    };
  }

  private boolean runs(String node, Reference object) {
    var pod = pods.get(object.namespace() + "/" + object.name());
    return pod != null && pod.node.equals(node);
  }

  private boolean usesVolume(String node, String name) {
    var volume = volumes.get(name);
    return volume != null && usesDirectly(node, volume.claim);
  }

  private boolean usesDirectly(String node, Reference object) {
    return users.getOrDefault(node, Map.of()).containsKey(object);
  }

  private void link(Reference secret, String volume) {
    volumesOfSecrets.computeIfAbsent(secret, _ -> ConcurrentHashMap.newKeySet()).add(volume);
  }

  private void unlink(Reference secret, String volume) {
    volumesOfSecrets.computeIfPresent(secret, (_, names) -> {
      names.remove(volume);
      return names.isEmpty() ? null : names;
    });
  }

  private static String key(Pod object) {
    return object.namespace() + "/" + object.name();
  }
}
