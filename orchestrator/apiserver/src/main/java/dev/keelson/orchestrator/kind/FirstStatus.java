package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.release.Release;

/** The initial status of new objects. */
public final class FirstStatus {
  private FirstStatus() {}

  static void pod(ObjectNode pod) {
    empty(pod).put("phase", "Pending").put("qosClass", QosClass.of(pod.path("spec")).text());
  }

  /** A pod with scheduling gates gets that condition before the scheduler sees it. */
  static void gate(ObjectNode pod, Release release) {
    if (!pod.path("spec").path("schedulingGates").isEmpty()) {
      empty(pod).withArrayProperty("conditions").addObject()
          .putNull("lastProbeTime")
          .put("lastTransitionTime",
              release.atLeast(Release.V1_33) ? pod.path("metadata").path("creationTimestamp").textValue() : null)
          .put("message", "Scheduling is blocked due to non-empty scheduling gates")
          .put("reason", "SchedulingGated").put("status", "False").put("type", "PodScheduled");
    }
  }

  /** Of persistent volumes and their claims. */
  static void volume(ObjectNode volume) {
    empty(volume).put("phase", "Pending");
  }

  static void persistentVolume(ObjectNode volume) {
    volume(volume);
    empty(volume).set("lastPhaseTransitionTime", volume.path("metadata").get("creationTimestamp"));
  }

  /** Of replica sets and replication controllers. */
  static void replicas(ObjectNode set) {
    empty(set).put("replicas", 0);
  }

  static void statefulSet(ObjectNode set) {
    empty(set).put("replicas", 0).put("availableReplicas", 0);
  }

  static void daemonSet(ObjectNode set) {
    empty(set).put("currentNumberScheduled", 0).put("numberMisscheduled", 0)
        .put("desiredNumberScheduled", 0).put("numberReady", 0);
  }

  static void disruptionBudget(ObjectNode budget) {
    empty(budget).put("disruptionsAllowed", 0).put("currentHealthy", 0).put("desiredHealthy", 0).put("expectedPods", 0);
  }

  /** One that the server itself serves is available at once. */
  public static void apiService(ObjectNode service) {
    var status = empty(service);
    if (!service.path("spec").hasNonNull("service")) {
      status.putArray("conditions").addObject().put("type", "Available").put("status", "True")
          .put("lastTransitionTime", service.path("metadata").path("creationTimestamp").asText())
          .put("reason", "Local").put("message", "Local APIServices are always available");
    }
  }

  static void attachment(ObjectNode attachment) {
    empty(attachment).put("attached", false);
  }

  static void autoscaler(ObjectNode autoscaler) {
    empty(autoscaler).put("desiredReplicas", 0).putNull("currentMetrics");
  }

  /** Of what a load balancer may lead to: services and ingresses. */
  static void balanced(ObjectNode object) {
    empty(object).putObject("loadBalancer");
  }

  /** As it is if the client has given one. */
  static ObjectNode empty(ObjectNode object) {
    return object.withObjectProperty("status");
  }
}
