package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The API's objects, with their versions and preconditions. Stored objects never change, so caches can share them. */
final class SimulatedObjects {
  private final Map<String, ApiObject> objects = new TreeMap<>();
  private long revision;

  SimulatedObjects snapshot() {
    var snapshot = new SimulatedObjects();
    snapshot.objects.putAll(objects);
    return snapshot;
  }

  <T extends ApiObject> Optional<T> find(ObjectType<T> type, String name) {
    return Optional.ofNullable(objects.get(type.kind() + name)).map(object -> type.view(object.tree()));
  }

  <T extends ApiObject> T get(ObjectType<T> type, String name) {
    return find(type, name).orElseThrow(() -> Refusals.notFound("", type.kind(), name));
  }

  List<Pod> podsOn(String node) {
    return objects.values().stream().filter(Pod.class::isInstance).map(Pod.class::cast)
        .filter(pod -> pod.spec().nodeName().equals(node)).toList();
  }

  /** Writes without a precondition. */
  <T extends ApiObject> T put(ObjectType<T> type, ApiObject object) {
    var stored = type.view(object.tree().deepCopy());
    revision++;
    stored.editMetadata().setResourceVersion(Long.toString(revision)).setUidIfUnset("uid-" + revision);
    objects.put(type.kind() + stored.name(), stored);
    return stored;
  }

  /** As in the API server, a write that changes nothing keeps the version. */
  <T extends ApiObject> T update(ObjectType<T> type, ApiObject object) {
    var old = get(type, object.name());
    require(old, old.metadata().resourceVersion().equals(object.metadata().resourceVersion()));
    return old.tree().equals(object.tree()) ? old : put(type, object);
  }

  Pod patchConditions(String name, Pod patch) {
    var pod = get(Pod.TYPE, name).copy();
    require(pod, pod.uid().equals(patch.uid()));
    pod.editStatus().editConditions().removeIf(each -> patch.status().condition(each.type()).isPresent());
    pod.editStatus().editConditions().addAll(patch.status().conditions());
    return update(Pod.TYPE, pod);
  }

  boolean delete(ObjectType<?> type, String name, Deletion deletion) {
    find(type, name).ifPresent(old -> require(old, deletion.uid().stream().allMatch(old.uid()::equals)
        && deletion.resourceVersion().stream().allMatch(old.metadata().resourceVersion()::equals)));
    return objects.remove(type.kind() + name) != null;
  }

  private static void require(ApiObject object, boolean precondition) {
    if (!precondition) {
      throw Refusals.modified("", object.kind(), object.name());
    }
  }
}
