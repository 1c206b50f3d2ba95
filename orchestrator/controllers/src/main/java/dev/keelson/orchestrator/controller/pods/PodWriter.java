package dev.keelson.orchestrator.controller.pods;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;

/** Creates and deletes pods, and records events for their owner (kubernetes' RealPodControl). */
public final class PodWriter {
  private final ApiClient client;
  private final EventRecorder events;

  public PodWriter(ApiClient client, EventRecorder events) {
    this.client = client;
    this.events = events;
  }

  /**
   * Creates a pod.
   *
   * @return the stored pod
   * @throws Refusal after recording an event, unless the namespace is being deleted
   */
  public Pod create(Pod pod, ApiObject owner) {
    try {
      var created = client.create(Pod.TYPE, owner.namespace(), pod);
      events.record(owner, EventType.NORMAL, "SuccessfulCreate", "Created pod: " + created.name());
      return created;
    } catch (Refusal refusal) {
      if (!isTerminatingNamespace(refusal)) {
        events.record(owner, EventType.WARNING, "FailedCreate", "Error creating: " + refusal.text());
      }
      throw refusal;
    }
  }

  /**
   * Deletes the pod with this UID, unless it is already gone.
   *
   * @throws Refusal after recording an event
   */
  public void delete(Pod pod, ApiObject owner) {
    var name = pod.name();
    try {
      if (client.deleteIfExists(Pod.TYPE, ObjectKey.of(pod), Deletion.background().ifUid(pod.uid()))) {
        events.record(owner, EventType.NORMAL, "SuccessfulDelete", "Deleted pod: " + name);
      }
    } catch (Refusal refusal) {
      events.record(owner, EventType.WARNING, "FailedDelete", "Error deleting: " + refusal.text());
      throw refusal;
    }
  }

  /** Whether the failure is due to a terminating namespace, so that a retry is pointless. */
  public static boolean isTerminatingNamespace(RuntimeException failure) {
    return failure instanceof Refusal refusal && refusal.isNamespaceTerminating();
  }
}
