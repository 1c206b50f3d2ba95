package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.node.v1.RuntimeClass;
import java.util.HashSet;
import java.util.Set;

/** An object that a pod refers to. A key with an empty name selects all objects of its namespace. */
record Reference(ObjectType<?> type, ObjectKey key) {
  /** Returns the objects that a pod's containers need to start, apart from its volumes. */
  static Set<Reference> allOf(Pod pod) {
    var namespace = pod.namespace();
    var spec = pod.spec();
    var all = new HashSet<Reference>();
    all.add(new Reference(Service.TYPE, Environment.API_SERVICE));
    if (spec.enableServiceLinks().orElse(true)) {
      all.add(new Reference(Service.TYPE, new ObjectKey(namespace, "")));
    }
    add(all, RuntimeClass.TYPE, "", spec.runtimeClassName().orElse(""));
    spec.imagePullSecrets().forEach(each -> add(all, Secret.TYPE, namespace, each.name()));
    for (var container : Containers.withResources(spec)) {
      for (var item : container.envFrom()) {
        add(all, ConfigMap.TYPE, namespace, item.configMapRef().name());
        add(all, Secret.TYPE, namespace, item.secretRef().name());
      }
      for (var item : container.env()) {
        add(all, ConfigMap.TYPE, namespace, item.valueFrom().configMapKeyRef().name());
        add(all, Secret.TYPE, namespace, item.valueFrom().secretKeyRef().name());
      }
    }
    return all;
  }

  private static void add(Set<Reference> all, ObjectType<?> type, String namespace, String name) {
    if (!name.isEmpty()) {
      all.add(new Reference(type, new ObjectKey(namespace, name)));
    }
  }
}
