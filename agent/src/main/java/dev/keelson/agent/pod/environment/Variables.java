package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.EnvFromSource;
import dev.keelson.orchestrator.types.core.v1.EnvVar;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Resolves the environment variables of one container. */
record Variables(Pod pod, Container container, Addresses addresses, ReferencedObjects objects,
    Map<String, String> allocatable, KeyReferences keys) {

  void importInto(Map<String, String> all, EnvFromSource item, TextBudget budget)
      throws ConfigFailure, InterruptedException {
    var prefix = item.prefix();
    for (var source : Source.values()) {
      var reference = source.selectorIn(item);
      if (reference.isPresent()) {
        var key = new ObjectKey(pod.namespace(), reference.get().name());
        for (var each : source.contents(objects, key, reference.get().optional()).orElseGet(TreeMap::new).entrySet()) {
          all.put(budget.take(prefix + each.getKey()), budget.take(text(each.getValue())));
        }
      }
    }
  }

  /**
   * Returns the value of an item of {@code env}, or empty if its source is optional and missing.
   *
   * @param known the variables that precede the item
   */
  Optional<String> value(EnvVar item, Map<String, String> known) throws ConfigFailure, InterruptedException {
    var from = item.valueFrom();
    if (from.hasFieldRef()) {
      return Optional.of(PodFields.value(pod, from.fieldRef().fieldPath(), addresses));
    }
    if (from.hasResourceFieldRef()) {
      var reference = from.resourceFieldRef();
      var named = reference.containerName().isEmpty() ? container : ResourceFields.container(pod, reference);
      return Optional.of(ResourceFields.value(pod, named, reference, allocatable));
    }
    if (from.hasFileKeyRef()) {
      return keys.fromFile(from.fileKeyRef());
    }
    for (var source : Source.values()) {
      var reference = source.selectorIn(from);
      if (reference.isPresent()) {
        return keys.fromObject(reference.get());
      }
    }
    return Optional.of(Expansion.expand(item.value(), known));
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
