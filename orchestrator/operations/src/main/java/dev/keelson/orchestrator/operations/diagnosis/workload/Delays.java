package dev.keelson.orchestrator.operations.diagnosis.workload;

import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.PodReadinessGate;

/** Explains what a scheduled pod waits for, if none of its containers has failed. Always returns a finding. */
final class Delays {
  private Delays() {}

  static Finding of(ExaminedPod pod) {
    return pod.containers().stream().filter(each -> each.isInit() && each.isRunning()).findFirst()
        .map(Delays::initializing)
        .orElseGet(() -> pod.pod().status().phase() == PodPhase.RUNNING ? unready(pod) : starting(pod))
        .consequenceOf(pod.node());
  }

  /** The last step of the pod's setup that its node has reported. */
  static Event lastStep(ExaminedPod pod) {
    return Timestamps.latest(pod.events("FailedMount", "FailedMapVolume", "FailedAttachVolume",
        "SuccessfulAttachVolume",
        "FailedCreatePodSandBox", "FailedCreatePodContainer", "NetworkNotReady", "FailedAllocateDevices",
        "FailedPrepareDynamicResources", "Pulling", "Pulled")).orElse(Event.ABSENT);
  }

  private static Finding initializing(ExaminedContainer container) {
    return container.in().warning("InitRunning",
            container.title() + " is still running, and the other containers start when it is done.",
            "Read its logs to see what it is waiting for.")
        .lookAt(container.logs()).pendingUntil(container.startedAt().plus(Grace.UNEXPLAINED));
  }

  private static Finding starting(ExaminedPod pod) {
    var node = pod.node();
    var step = lastStep(pod);
    var message = step.message();
    var since = pod.unreadySince();
    return switch (step.reason()) {
      case "FailedAttachVolume" -> pod.error("VolumeNotAttached",
              Phrases.withMessage("A volume cannot be attached to " + node.name(), message),
              message.startsWith("Multi-Attach")
                  ? "Stop the pods that use the volume on the other node; if that node is dead, power it off and give"
                      + " it the taint node.kubernetes.io/out-of-service."
                  : "Check that the controller of the volume's CSI driver is running, and read its logs.")
          .pendingUntil(since.plus(Grace.RELEASE)).consequenceOf(pod.claims());
      case "FailedMount", "FailedMapVolume" -> pod.specError("VolumeNotMounted",
              Phrases.withMessage("A volume cannot be mounted", message), "Provide the volume's source, or correct it")
          .pendingUntil(since.plus(Grace.RETRY)).consequenceOf(pod.claims());
      case "Pulling" -> pod.warning("ImagePulling",
              node + " is still pulling the image " + Phrases.after("Pulling image ", message) + ".",
              "If this lasts, check the node's connection to the registry.")
          .pendingUntil(Timestamps.lastSeen(step).plus(Grace.PULL));
      case "", "Pulled", "SuccessfulAttachVolume" -> pod.error("PodNotStarted",
              node + (pod.containers().isEmpty() ? " has not reported on the pod." : " has not started the pod."),
              "If this lasts, read the pod's events, and check that the node exists and is ready.")
          .pendingUntil(step.firstTimestamp().orElse(Timestamps.lastTransition(pod.pod())).plus(Grace.UNEXPLAINED));
      default -> pod.error("PodSetupFailed", Phrases.withMessage(node + " cannot set up the pod", message),
              "Check the node's conditions, container runtime, pod network and device drivers.")
          .relatedTo(node).pendingUntil(since.plus(Grace.RETRY));
    };
  }

  private static Finding unready(ExaminedPod pod) {
    var status = pod.pod().status();
    return pod.pod().spec().readinessGates().stream().map(PodReadinessGate::conditionType)
        .filter(gate -> !status.isTrue(gate)).findFirst()
        .map(gate -> pod.specError("PodNotReady", "The pod waits for its readiness gate " + gate + ".",
            "Check the controller that should set this condition, or remove the gate"))
        .orElseGet(() -> pod.error("PodNotReady",
            Phrases.withMessage("The pod is not ready", status.condition("Ready").map(PodCondition::message)
                .orElse("")),
            "Read the pod's events, and check that " + pod.node() + " is ready."))
        .pendingUntil(Timestamps.lastTransition(pod.pod()).plus(Grace.UNEXPLAINED));
  }
}
