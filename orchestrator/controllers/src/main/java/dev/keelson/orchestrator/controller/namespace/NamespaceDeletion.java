package dev.keelson.orchestrator.controller.namespace;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.discovery.Discovery;
import dev.keelson.orchestrator.client.discovery.ServedResource;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Deletes the pods of a namespace, then the rest, and counts what remains. Each call uses its own instance. */
final class NamespaceDeletion {
  /** Keeps a pass short even in a large namespace: the rest is counted and deleted by the next pass. */
  private static final int DELETIONS_PER_RESOURCE_MAX = 2_000;

  /** The time that Kubernetes assumes for other finalizers. */
  private static final Duration FINALIZER_ESTIMATE = Duration.ofSeconds(15);

  private final ApiClient client;
  private final String namespace;
  private final List<String> failures = new ArrayList<>();
  private final SortedMap<String, Integer> resources = new TreeMap<>();
  private final SortedMap<String, Integer> finalizers = new TreeMap<>();
  private Duration estimate = Duration.ZERO;

  private NamespaceDeletion(ApiClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  static RemainingContent run(ApiClient client, String namespace, Discovery discovery) {
    var deletion = new NamespaceDeletion(client, namespace);
    // The rest stays until the last pod is gone: a pod must not outlive its NetworkPolicy, or lose its token
    // and Secrets while it shuts down.
    deletion.deleteAll(ResourceTypes.PODS);
    if (deletion.resources.isEmpty() && deletion.failures.isEmpty()) {
      discovery.where(resource -> resource.namespaced() && resource.supportsVerbs("delete", "list")).stream()
          .map(ServedResource::type)
          .filter(type -> !isPods(type))
          .forEach(deletion::deleteAll);
    }
    return new RemainingContent(new TreeMap<>(discovery.problems()), deletion.failures, deletion.resources,
        deletion.finalizers, deletion.estimate);
  }

  private void deleteAll(ResourceType type) {
    try {
      var found = list(type);
      if (found.isEmpty()) {
        return;
      }
      // A rejected deletion, for example by a webhook, does not block the others.
      failures.addAll(found.stream().filter(object -> !object.isDeleting()).limit(DELETIONS_PER_RESOURCE_MAX)
          .flatMap(object -> tryDelete(type, object).stream()).toList().stream().limit(1).toList());
      count(type, list(type));
    } catch (Refusal refusal) {
      failures.add(refusal.text());
    } catch (Unreachable unreachable) {
      failures.add(String.valueOf(unreachable.getMessage()));
    }
  }

  private List<ApiObject> list(ResourceType type) {
    return client.list(type, Selection.of(namespace)).items().stream().map(ApiObject::of).toList();
  }

  /** Deletes the object, and returns the error message if that is rejected. */
  private Optional<String> tryDelete(ResourceType type, ApiObject object) {
    try {
      client.deleteIfExists(type, ObjectKey.of(object), Deletion.background());
      return Optional.empty();
    } catch (Refusal refusal) {
      return Optional.of(refusal.text());
    }
  }

  private void count(ResourceType type, List<ApiObject> left) {
    if (left.isEmpty()) {
      return;
    }
    resources.put(type.plural() + "." + type.group(), left.size());
    for (var object : left) {
      var held = object.metadata().finalizers();
      held.forEach(finalizer -> finalizers.merge(finalizer, 1, Integer::sum));
      wait(held.isEmpty() ? Duration.ZERO : FINALIZER_ESTIMATE);
      if (isPods(type)) {
        wait(Duration.ofSeconds(object.metadata().deletionGracePeriodSeconds().orElse(0)));
      }
    }
  }

  private void wait(Duration time) {
    estimate = time.compareTo(estimate) > 0 ? time : estimate;
  }

  private static boolean isPods(ResourceType type) {
    return type.equals(ResourceTypes.PODS);
  }
}
