package dev.keelson.agent.offline;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodReferences;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.node.v1.RuntimeClass;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The objects and tokens that were read one by one for pods, as long as a pod uses them. An empty value records that
 * an object does not exist, which an optional reference needs. Guarded by {@link SavedObjects}.
 */
final class SavedReferences {
  static final Set<ResourceType> TYPES = Set.of(ResourceTypes.CONFIG_MAPS, ResourceTypes.SECRETS,
      ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ResourceTypes.PERSISTENT_VOLUMES, ResourceType.of(RuntimeClass.TYPE));

  private final Map<SavedKey, byte[]> values = new HashMap<>();
  private final Map<ObjectKey, Set<SavedKey>> usedByPod = new HashMap<>();

  static boolean isReference(SavedKey key) {
    return key.isToken() || TYPES.stream().anyMatch(key::hasType);
  }

  /** Keeps nothing for a pod that could never start without the API. */
  void use(Pod pod) {
    var keys = new HashSet<SavedKey>();
    if (StartPlan.reasonToWait(pod).isEmpty()) {
      BiConsumer<ResourceType, String> add =
          (type, name) -> keys.add(new SavedKey(type.kind(), pod.namespace(), name));
      PodReferences.configMaps(pod.spec()).forEach(name -> add.accept(ResourceTypes.CONFIG_MAPS, name));
      PodReferences.secrets(pod.spec()).forEach(name -> add.accept(ResourceTypes.SECRETS, name));
      VolumeClaims.usedBy(pod).forEach(claim -> add.accept(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim.name()));
      pod.spec().runtimeClassName().ifPresent(name -> keys.add(new SavedKey(RuntimeClass.TYPE.kind(), "", name)));
      keys.add(SavedKey.tokensOf(pod.uid()));
    }
    usedByPod.put(ObjectKey.of(pod), keys);
  }

  void release(ObjectKey pod) {
    usedByPod.remove(pod);
  }

  /** Returns whether the file is outdated now. A renewed token is no reason to write it on an idle node. */
  boolean put(SavedKey key, byte[] value) {
    if (Arrays.equals(values.get(key), value)) {
      return false;
    }
    boolean known = values.remove(key) != null;
    if (!isUsed(key, value) || !makeRoom(value.length)) {
      return known;
    }
    values.put(key, value);
    return !known || !key.isToken();
  }

  /** Drops only a larger value, so that one tenant's ConfigMaps do not displace the small objects of others. */
  private boolean makeRoom(int bytes) {
    if (values.values().stream().mapToLong(value -> value.length).sum() + bytes <= SavedObjects.BYTES_MAX) {
      return true;
    }
    var larger = values.entrySet().stream().max(Comparator.comparingInt(entry -> entry.getValue().length))
        .filter(largest -> largest.getValue().length > bytes).map(Map.Entry::getKey);
    larger.ifPresent(values::remove);
    return larger.isPresent();
  }

  private boolean isUsed(SavedKey key, byte[] value) {
    if (key.hasType(ResourceTypes.PERSISTENT_VOLUMES) && value.length > 0) {
      var claim = PersistentVolume.of(SavedForm.decode(value)).spec().claimRef();
      return isUsed(new SavedKey(PersistentVolumeClaim.TYPE.kind(), claim.namespace(), claim.name()));
    }
    return isUsed(key.isToken() ? SavedKey.tokensOf(key.namespace()) : key);
  }

  private boolean isUsed(SavedKey key) {
    return usedByPod.values().stream().anyMatch(keys -> keys.contains(key));
  }

  Optional<byte[]> get(SavedKey key) {
    return Optional.ofNullable(values.get(key));
  }

  List<ObjectKey> claims() {
    return usedByPod.values().stream().flatMap(Set::stream)
        .filter(key -> key.hasType(ResourceTypes.PERSISTENT_VOLUME_CLAIMS)).map(SavedKey::object).distinct().toList();
  }

  /** Forgets what no pod uses any more, and returns the rest. */
  Map<SavedKey, byte[]> prune() {
    values.entrySet().removeIf(entry -> !isUsed(entry.getKey(), entry.getValue()));
    return Map.copyOf(values);
  }
}
