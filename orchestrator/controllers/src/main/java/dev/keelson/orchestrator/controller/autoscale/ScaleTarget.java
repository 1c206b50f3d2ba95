package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.discovery.ScaleClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.autoscaling.v1.Scale;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;

/** An autoscaler's target, with its scale subresource. */
record ScaleTarget(ResourceType type, ObjectKey key, Scale scale) {
  /**
   * Reads the target's scale from the API server.
   *
   * @throws Refusal if it does not exist
   */
  static ScaleTarget read(ScaleClient kinds, HorizontalPodAutoscaler autoscaler) {
    var target = autoscaler.spec().scaleTargetRef();
    var type = kinds.type(target.apiVersion(), target.kind());
    var key = new ObjectKey(autoscaler.namespace(), target.name());
    return new ScaleTarget(type, key, kinds.read(type, key));
  }

  int specReplicas() {
    return scale.spec().replicas();
  }

  int statusReplicas() {
    return scale.status().replicas();
  }

  String selector() {
    return scale.status().selector();
  }

  List<Pod> pods(Lister<Pod> all) {
    var selected = LabelSelector.parse(selector());
    return all.inNamespace(key.namespace()).stream()
        .filter(pod -> selected.matches(pod.metadata().labels())).toList();
  }

  /** Updates the replica count, unless the scale has changed since it was read. */
  void write(ApiClient client, int replicas) {
    var scaled = scale.copy();
    scaled.editSpec().setReplicas(replicas);
    client.put(type, key, "scale", scaled.tree());
  }
}
