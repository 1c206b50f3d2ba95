package dev.keelson.agent.pod.resize;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ResourceRequirements;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@code resources} of a pod and of its containers. The JSON is never changed.
 *
 * @param pod the pod-level resources; an empty object if there are none
 * @param containers the resources by container name; containers without resources have an empty object
 */
public record PodSize(ResourceRequirements pod, Map<String, ResourceRequirements> containers) {
  public static final List<String> RESIZABLE = List.of("cpu", "memory");


  private static final ResourceRequirements NONE = ResourceRequirements.empty();

  public PodSize {
    containers = Map.copyOf(containers);
  }

  public static PodSize of(Pod pod) {
    var spec = pod.spec();
    var containers = new HashMap<String, ResourceRequirements>();
    Containers.withResources(spec).forEach(each -> containers.put(each.name(), orNone(each.resources())));
    return new PodSize(orNone(spec.resources()), containers);
  }

  private static ResourceRequirements orNone(ResourceRequirements resources) {
    return resources.isEmpty() ? NONE : resources;
  }

  /** Empty for an ephemeral container. */
  public ResourceRequirements container(String name) {
    return containers.getOrDefault(name, NONE);
  }

  /** Returns the pod with this size; the same object if it has it already. */
  public Pod applyTo(Pod object) {
    if (equals(of(object))) {
      return object;
    }
    var copy = object.copy();
    var spec = copy.editSpec().setResources(orAbsent(pod));
    Containers.withResources(spec).forEach(each -> each.setResources(orAbsent(container(each.name()))));
    return copy;
  }

  private static ResourceRequirements orAbsent(ResourceRequirements resources) {
    return resources.isEmpty() ? ResourceRequirements.ABSENT : resources;
  }

  /** Returns the resources whose request or limit differs for a container. Without its own limit, it has the pod's. */
  List<String> changes(PodSize other, String container) {
    return RESIZABLE.stream().filter(resource -> differ(requests(container), other.requests(container), resource)
        || differ(limits(container), other.limits(container), resource)).toList();
  }

  private static boolean differ(Amounts one, Amounts other, String resource) {
    return one.get(resource).compareTo(other.get(resource)) != 0;
  }

  private Amounts requests(String container) {
    return Amounts.of(container(container).requests());
  }

  private Amounts limits(String container) {
    return Amounts.of(container(container).limits()).positive().withDefaults(Amounts.of(pod.limits()));
  }
}
