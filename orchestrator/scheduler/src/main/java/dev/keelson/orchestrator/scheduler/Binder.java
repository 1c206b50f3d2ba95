package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.Pod;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Binds a pod to its node. The API server makes sure that no pod is bound twice. Runs on AsyncRequests threads. */
final class Binder {
  private static final Logger LOG = LoggerFactory.getLogger(Binder.class);

  private final ApiClient client;
  private final EventRecorder events;

  Binder(ApiClient client, EventRecorder events) {
    this.client = client;
    this.events = events;
  }

  /**
   * Returns false if the pod was not bound and has to be scheduled again.
   *
   * @param ifUnchanged whether only this version of the pod may be bound
   */
  boolean bind(Pod pod, String node, boolean ifUnchanged) {
    try {
      client.post(Pod.TYPE, ObjectKey.of(pod), "binding", binding(pod, node, ifUnchanged));
      events.record(pod, EventType.NORMAL, "Scheduled",
          "Successfully assigned " + ObjectKey.of(pod) + " to " + node);
      return true;
    } catch (Refusal | Unreachable failed) {
      LOG.debug("Failed to bind pod {} to node {}: {}", ObjectKey.of(pod), node, failed.getMessage());
      return false;
    }
  }

  private static Binding binding(Pod pod, String node, boolean ifUnchanged) {
    var binding = Binding.TYPE.create();
    binding.editMetadata().setName(pod.name()).setNamespace(pod.namespace()).setUid(pod.uid());
    if (ifUnchanged) {
      binding.editMetadata().setResourceVersion(pod.metadata().resourceVersion());
    }
    binding.editTarget().setKind("Node").setName(node);
    return binding;
  }
}
