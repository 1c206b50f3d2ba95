package dev.keelson.orchestrator.authz.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.pod.PodPhase;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The objects that the pods of each node use. A watch updates it with pods, volumes, attachments and slices, one at a
 * time for each kind; any thread may read.
 *
 * <p>For each node and object, it contains the set of pods that use it. Volumes are linked to the claims that they are
 * bound to.
 */
public final class NodeIndex {
  private static final String MIRROR = "kubernetes.io/config.mirror";

  private record Pod(String node, Set<Reference> uses) {}

  private record Volume(Reference claim, Set<Reference> secrets) {}

  private final Map<String, Pod> pods = new ConcurrentHashMap<>();
  private final Map<String, Map<Reference, Set<String>>> users = new ConcurrentHashMap<>();
  private final Map<String, Volume> volumes = new ConcurrentHashMap<>();
  private final Map<Reference, Set<String>> volumesOfSecrets = new ConcurrentHashMap<>();
  private final Map<String, String> attachments = new ConcurrentHashMap<>();
  private final Map<String, String> slices = new ConcurrentHashMap<>();

  /** A pod is new, or has changed. One that has ended, or that a kubelet only mirrors, uses nothing. */
  public void putPod(ObjectNode pod) {
    var node = pod.path("spec").path("nodeName").asText("");
    boolean idle = PodPhase.isEnded(pod) || pod.path("metadata").path("annotations").has(MIRROR);
    replacePod(key(pod), node.isEmpty() ? null : new Pod(node, idle ? Set.of() : PodReferences.of(pod)));
  }

  public void removePod(ObjectNode pod) {
    replacePod(key(pod), null);
  }

  private void replacePod(String key, @Nullable Pod now) {
    var before = now == null ? pods.remove(key) : pods.put(key, now);
    if (now != null && !now.equals(before)) {
      var uses = users.computeIfAbsent(now.node, _ -> new ConcurrentHashMap<>());
      now.uses.forEach(use -> add(uses, use, key));
    }
    if (before != null && !before.equals(now)) {
      var still = now != null && now.node.equals(before.node) ? now.uses : Set.<Reference>of();
      var uses = users.getOrDefault(before.node, Map.of());
      before.uses.stream().filter(use -> !still.contains(use)).forEach(use -> drop(uses, use, key));
    }
  }

  public void putVolume(ObjectNode volume) {
    removeVolume(volume);
    var claim = volume.path("spec").path("claimRef");
    var secrets = new HashSet<Reference>();
    for (var source : volume.path("spec")) {
      for (var field : source.properties()) {
        // The secrets of a CSI driver's controller are for the storage system's API, which nodes do not call.
        if (field.getKey().endsWith("ecretRef") && !field.getKey().startsWith("controller")
            && field.getValue().isObject()) {
          secrets.add(new Reference("secrets",
              field.getValue().path("namespace").asText(claim.path("namespace").asText()),
              field.getValue().path("name").asText()));
        }
      }
    }
    var share = volume.path("spec").path("azureFile");
    if (share.isObject()) {
      secrets.add(new Reference("secrets", share.path("secretNamespace").asText(claim.path("namespace").asText()),
          share.path("secretName").asText()));
    }
    volumes.put(name(volume), new Volume(new Reference("persistentvolumeclaims",
        claim.path("namespace").asText(), claim.path("name").asText()), secrets));
    secrets.forEach(secret -> add(volumesOfSecrets, secret, name(volume)));
  }

  public void removeVolume(ObjectNode volume) {
    var before = volumes.remove(name(volume));
    if (before != null) {
      before.secrets.forEach(secret -> drop(volumesOfSecrets, secret, name(volume)));
    }
  }

  public void putAttachment(ObjectNode attachment) {
    attachments.put(name(attachment), attachment.path("spec").path("nodeName").asText());
  }

  public void removeAttachment(ObjectNode attachment) {
    attachments.remove(name(attachment));
  }

  public void putSlice(ObjectNode slice) {
    slices.put(name(slice), slice.path("spec").path("nodeName").asText());
  }

  public void removeSlice(ObjectNode slice) {
    slices.remove(name(slice));
  }

  /** Whether something on the node has to do with an object. */
  boolean uses(String node, Reference object) {
    return switch (object.resource()) {
      case "pods" -> runs(node, object);
      case "volumeattachments" -> node.equals(attachments.get(object.name()));
      case "resourceslices" -> node.equals(slices.get(object.name()));
      case "persistentvolumes" -> usesVolume(node, object.name());
      case "secrets" -> usesItself(node, object)
          || volumesOfSecrets.getOrDefault(object, Set.of()).stream().anyMatch(volume -> usesVolume(node, volume));
      default -> usesItself(node, object);
    };
  }

  private boolean runs(String node, Reference object) {
    var pod = pods.get(object.namespace() + "/" + object.name());
    return pod != null && pod.node.equals(node);
  }

  private boolean usesVolume(String node, String name) {
    var volume = volumes.get(name);
    return volume != null && usesItself(node, volume.claim);
  }

  private boolean usesItself(String node, Reference object) {
    return users.getOrDefault(node, Map.of()).containsKey(object);
  }

  private static void add(Map<Reference, Set<String>> users, Reference use, String user) {
    users.compute(use, (_, others) -> {
      Set<String> all = others == null ? new HashSet<>() : new HashSet<>(others);
      all.add(user);
      return Set.copyOf(all);
    });
  }

  private static void drop(Map<Reference, Set<String>> users, Reference use, String user) {
    users.computeIfPresent(use, (_, others) -> {
      var left = new HashSet<>(others);
      left.remove(user);
      return left.isEmpty() ? null : Set.copyOf(left);
    });
  }

  private static String key(JsonNode object) {
    return object.path("metadata").path("namespace").asText() + "/" + name(object);
  }

  private static String name(JsonNode object) {
    return object.path("metadata").path("name").asText();
  }
}
