package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the environment variables of containers: first those of services, then {@code envFrom}, then {@code env};
 * later ones win. Thread-safe; calls block on the API.
 */
public final class Environment {
  /** The API's own service, whose variables every pod gets. */
  static final ObjectKey API_SERVICE = new ObjectKey("default", "kubernetes");

  private final ReferencedObjects objects;
  private final Map<String, String> allocatable;

  /** {@code allocatable} has the node's allocatable resources, by name. */
  public Environment(ReferencedObjects objects, Map<String, String> allocatable) {
    this.objects = objects;
    this.allocatable = Map.copyOf(allocatable);
  }

  /** Returns the variables of a container, without those of its image. */
  public Map<String, String> of(Pod pod, Container container, Addresses addresses, EnvFile.Reader files)
      throws ConfigFailure, InterruptedException {
    var variables = new Variables(pod, container, addresses, objects, allocatable,
        new KeyReferences(pod.namespace(), container, objects, files));
    try {
      var all = new LinkedHashMap<>(ServiceLinks.of(availableServices(pod)));
      var budget = new TextBudget();
      for (var item : container.envFrom()) {
        variables.importInto(all, item, budget);
      }
      for (var item : container.env()) {
        var value = variables.value(item, all);
        if (value.isPresent()) {
          all.put(item.name(), budget.take(value.get()));
        }
      }
      return all;
    } catch (Refusal | Unreachable failed) {
      throw new ConfigFailure(String.valueOf(failed.getMessage()));
    }
  }

  public static List<String> expand(List<String> texts, Map<String, String> environment) throws ConfigFailure {
    var expanded = new ArrayList<String>();
    var budget = new TextBudget();
    for (var text : texts) {
      expanded.add(budget.take(Expansion.expand(text, environment)));
    }
    return expanded;
  }

  /**
   * Expands the command of a probe. As in kubelet, only {@code env} counts, as it is written: a variable with
   * {@code valueFrom} is empty, so that no Secret gets into an event.
   */
  public static List<String> expandAsWritten(List<String> texts, Container container) throws ConfigFailure {
    var written = new LinkedHashMap<String, String>();
    container.env().forEach(item -> written.put(item.name(), item.value()));
    return expand(texts, written);
  }

  /** A static pod does not wait for the API, which may depend on that pod. */
  private List<Service> availableServices(Pod pod) throws InterruptedException {
    try {
      return services(pod);
    } catch (Unreachable | Refusal failed) {
      if (ReferencedObjects.isOutage(failed)
          && pod.metadata().annotations().containsKey("kubernetes.io/config.source")) {
        return List.of();
      }
      throw failed;
    }
  }

  private List<Service> services(Pod pod) throws InterruptedException {
    var services = new ArrayList<Service>();
    var namespace = pod.namespace();
    boolean linked = pod.spec().enableServiceLinks().orElse(true);
    if (!linked || !namespace.equals(API_SERVICE.namespace())) {
      objects.object(Service.TYPE, API_SERVICE).ifPresent(services::add);
    }
    if (linked) {
      services.addAll(objects.services(namespace));
    }
    return services;
  }
}
