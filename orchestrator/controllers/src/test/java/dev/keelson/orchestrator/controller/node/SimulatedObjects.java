package dev.keelson.orchestrator.controller.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import dev.keelson.orchestrator.types.core.v1.Toleration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The API's objects, with their versions and preconditions. A name is unique within its kind. Stored objects and the
 * map of each kind never change, so caches can share them.
 */
final class SimulatedObjects {
  private static final long GRACE_SECONDS = 30;

  private final Map<String, SortedMap<String, ObjectNode>> byKind = new HashMap<>();
  private final InstantSource clock;
  private long revision;

  SimulatedObjects(InstantSource clock) {
    this.clock = clock;
  }

  long revision() {
    return revision;
  }

  SimulatedObjects snapshot() {
    var snapshot = new SimulatedObjects(clock);
    snapshot.byKind.putAll(byKind);
    snapshot.revision = revision;
    return snapshot;
  }

  SortedMap<String, ObjectNode> byName(String kind) {
    return byKind.getOrDefault(kind, Collections.emptySortedMap());
  }

  <T extends ApiObject> List<T> all(ObjectType<T> type) {
    return byName(type.kind()).values().stream().map(type::view).toList();
  }

  <T extends ApiObject> Optional<T> find(ObjectType<T> type, String name) {
    return Optional.ofNullable(byName(type.kind()).get(name)).map(type::view);
  }

  <T extends ApiObject> T get(ObjectType<T> type, String name) {
    return type.view(get(type.kind(), name).tree());
  }

  ApiObject get(String kind, String name) {
    return Optional.ofNullable(byName(kind).get(name)).map(ApiObject::of)
        .orElseThrow(() -> Refusals.notFound("", kind, name));
  }

  List<Pod> podsOn(String node) {
    return all(Pod.TYPE).stream().filter(pod -> pod.spec().nodeName().equals(node)).toList();
  }

  /** Adds what the API server and its admission add. */
  ApiObject create(String kind, ApiObject object) {
    var created = object.copy();
    created.editMetadata().setUid("uid-" + revision).setCreationTimestamp(clock.instant()).setGeneration(1);
    if (created.name().isEmpty()) {
      created.editMetadata().setName(created.metadata().generateName() + revision);
    }
    if (byName(kind).containsKey(created.name())) {
      throw Refusals.alreadyExists("", kind, created.name());
    }
    if (kind.equals(Pod.TYPE.kind())) {
      var pod = Pod.of(created.tree());
      pod.editStatus().setPhase(PodPhase.PENDING);
      List.of(Taints.NOT_READY, Taints.UNREACHABLE).forEach(key -> pod.editSpec().editTolerations()
          .add(Toleration.empty().setKey(key).setEffect(TaintEffect.NO_EXECUTE).setTolerationSeconds(300)));
    }
    return put(kind, created);
  }

  /** Writes without a precondition. */
  ApiObject put(String kind, ApiObject object) {
    var stored = object.copy();
    revision++;
    stored.editMetadata().setResourceVersion(Long.toString(revision));
    edit(kind).put(stored.name(), stored.tree());
    return stored;
  }

  /** As in the API server, a write that changes nothing keeps the version. */
  ApiObject update(String kind, ApiObject object) {
    var old = get(kind, object.name());
    require(old, old.metadata().resourceVersion().equals(object.metadata().resourceVersion())
        && old.uid().equals(object.uid()));
    if (old.tree().equals(object.tree())) {
      return old;
    }
    var stored = put(kind, object);
    if (!old.tree().path("spec").equals(object.tree().path("spec"))) {
      stored.editMetadata().setGeneration(old.metadata().generation() + 1);
    }
    return stored;
  }

  /** Changes the current version of an object, as a patch does. */
  <T extends ApiObject> T change(ObjectType<T> type, String name, Consumer<T> change) {
    var object = type.view(get(type, name).tree().deepCopy());
    change.accept(object);
    return type.view(update(type.kind(), object).tree());
  }

  Pod patchConditions(String name, Pod patch) {
    return change(Pod.TYPE, name, pod -> {
      require(pod, pod.uid().equals(patch.uid()));
      pod.editStatus().editConditions().removeIf(each -> patch.status().condition(each.type()).isPresent());
      pod.editStatus().editConditions().addAll(patch.status().conditions());
    });
  }

  /** Returns the object as it was. Unless the deletion is forced, a pod stays until its node has stopped it. */
  ApiObject delete(String kind, String name, Deletion deletion) {
    var old = get(kind, name);
    require(old, deletion.uid().stream().allMatch(old.uid()::equals)
        && deletion.resourceVersion().stream().allMatch(old.metadata().resourceVersion()::equals));
    boolean isBound = kind.equals(Pod.TYPE.kind()) && !Pod.of(old.tree()).spec().nodeName().isEmpty();
    if (!isBound || deletion.graceSeconds().orElse(GRACE_SECONDS) == 0) {
      revision++;
      edit(kind).remove(name);
    } else if (!old.isDeleting()) {
      change(Pod.TYPE, name, pod -> pod.editMetadata().setDeletionGracePeriodSeconds(GRACE_SECONDS)
          .setDeletionTimestamp(clock.instant().plusSeconds(GRACE_SECONDS)));
    }
    return old;
  }

  private SortedMap<String, ObjectNode> edit(String kind) {
    var copy = new TreeMap<>(byName(kind));
    byKind.put(kind, copy);
    return copy;
  }

  private static void require(ApiObject object, boolean precondition) {
    if (!precondition) {
      throw Refusals.modified("", object.kind(), object.name());
    }
  }
}
