package dev.keelson.orchestrator.controller.garbage;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.discovery.Discovery;
import dev.keelson.orchestrator.client.discovery.ServedResource;
import dev.keelson.orchestrator.controller.garbage.AbsentOwners.Absence;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.util.LinkedHashMap;
import java.util.Map;

/** Finds the state of an object's owners. Thread-safe. */
final class OwnerLookup {
  private final ApiClient client;
  private final OwnerGraph graph;
  private final AbsentOwners absent = new AbsentOwners();

  OwnerLookup(ApiClient client, OwnerGraph graph) {
    this.client = client;
    this.graph = graph;
  }

  /** Whether all owners exist and none is in foreground deletion, according to the cache. */
  boolean allExistInCache(ApiObject object) {
    return object.metadata().ownerReferences().stream().allMatch(reference ->
        graph.owner(reference, object.namespace()).stream()
            .anyMatch(owner -> !Finalizers.isDeletingDependents(owner.object())));
  }

  /** Returns the state of each owner by UID. Queries the API server unless the owner is known to be absent. */
  Map<String, OwnerState> states(ApiObject object) {
    var all = new LinkedHashMap<String, OwnerState>();
    object.metadata().ownerReferences()
        .forEach(reference -> all.put(reference.uid(), state(reference, object.namespace())));
    return all;
  }

  private OwnerState state(OwnerReference reference, String namespace) {
    var resource = graph.resource(reference).orElseThrow(() -> new Refusal(Reason.UNKNOWN,
        "unable to get REST mapping for %s/%s.".formatted(reference.apiVersion(), reference.kind())));
    if (resource.namespaced() && namespace.isEmpty()) {
      return OwnerState.INVALID;
    }
    var ownerNamespace = resource.namespaced() ? namespace : "";
    var absence = new Absence(ownerNamespace, resource.type().toString(), reference.name(), reference.uid());
    if (absent.contains(absence)) {
      return OwnerState.ABSENT;
    }
    var state = fetchState(resource, reference, ownerNamespace);
    if (state == OwnerState.ABSENT) {
      absent.add(absence);
    }
    return state;
  }

  private OwnerState fetchState(ServedResource resource, OwnerReference reference, String namespace) {
    try {
      var owner = ApiObject.of(client.get(resource.type(), new ObjectKey(namespace, reference.name())));
      if (!owner.uid().equals(reference.uid())) {
        return OwnerState.ABSENT;
      }
      return Finalizers.isDeletingDependents(owner) ? OwnerState.WAITING : OwnerState.SOLID;
    } catch (Refusal refusal) {
      if (refusal.isUnknownResource()) {
        return rediscoverAndFetch(resource, reference, namespace, refusal);
      }
      if (refusal.reason() == Reason.NOT_FOUND) {
        return OwnerState.ABSENT;
      }
      throw refusal;
    }
  }

  /**
   * Repeats discovery for an owner whose resource is no longer served. Dependents must survive when only a version was
   * disabled, so the owner counts as absent only if the whole kind is gone.
   */
  private OwnerState rediscoverAndFetch(ServedResource old, OwnerReference reference, String namespace,
      Refusal refusal) {
    var discovery = Discovery.read(client);
    var served = discovery.where(each -> each.type().group().equals(old.type().group())
        && each.type().kind().equals(old.type().kind())).stream().findFirst();
    if (served.filter(each -> !each.type().equals(old.type())).isPresent()) {
      return fetchState(served.get(), reference, namespace);
    }
    if (served.isPresent() || !discovery.problems().isEmpty()) {
      throw refusal;
    }
    return OwnerState.ABSENT;
  }
}
