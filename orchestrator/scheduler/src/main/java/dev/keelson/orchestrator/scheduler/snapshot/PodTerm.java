package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A term of a pod affinity or anti-affinity.
 *
 * @param selector selects the pods; if empty, the term matches none
 * @param namespaces the namespaces to search
 * @param namespaceSelector selects further namespaces
 * @param topologyKey the node label whose values define the topology domains
 */
public record PodTerm(Optional<LabelSelector> selector, Set<String> namespaces,
    Optional<LabelSelector> namespaceSelector, String topologyKey) {
  /** Whether the term matches the pod. Looks up the labels of its namespace only if necessary. */
  public boolean matches(PodInfo pod, Function<String, Map<String, String>> labelsOfNamespace) {
    return selects(pod.id().labels()) && isIn(pod.id().namespace(), labelsOfNamespace);
  }

  public boolean selects(Map<String, String> labels) {
    return selector.isPresent() && selector.get().matches(labels);
  }

  public boolean isIn(String namespace, Function<String, Map<String, String>> labelsOfNamespace) {
    return namespaces.contains(namespace) || namespaceSelector
        .filter(wanted -> wanted.isEverything() || wanted.matches(labelsOfNamespace.apply(namespace))).isPresent();
  }
}
