package dev.keelson.orchestrator.operations.diagnosis.workload;

import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.pod.ReadinessGates;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodPhase;

/** Explains what a scheduled pod waits for, if none of its containers has failed. Always returns a finding. */
final class Delays {
  private Delays() {}

  static Finding of(ExaminedPod pod) {
    return pod.containers().stream().filter(each -> each.isInit() && each.isRunning()).findFirst()
        .map(Delays::initializing).or(() -> pod.containers().stream().filter(Delays::awaitsHook).findFirst()
            .map(Delays::hooked))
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
            "Check what it is waiting for; if it is meant to keep running, give it restartPolicy: Always.")
        .lookAt(container.logs()).quotingLog(container.logs())
        .pendingUntil(container.startedAt().plus(Grace.UNEXPLAINED));
  }

  /** A container that has started is reported as waiting until its postStart hook returns. */
  private static boolean awaitsHook(ExaminedContainer container) {
    return container.spec().lifecycle().hasPostStart() && container.status().state().hasWaiting()
        && container.latestEvent("Started", "").isPresent();
  }

  private static Finding hooked(ExaminedContainer container) {
    var started = Timestamps.lastSeen(container.latestEvent("Started", "").orElse(Event.ABSENT));
    return container.in().specError("PodNotStarted", container.title() + " has started, but its postStart hook ("
            + container.postStartHook() + ") has not returned.",
            "Make the hook return, or move its work to the container's command,")
        .pendingUntil(started.plus(Grace.UNEXPLAINED));
  }

  /** Events expire, so without one it is unknown how far the node got. */
  private static Finding notStarted(ExaminedPod pod) {
    var node = pod.node();
    if (pod.containers().isEmpty() && pod.facts().mayRead(Node.TYPE, "", node.name())
        && pod.facts().isMissing(Node.TYPE, "", node.name())) {
      return pod.specError("PodNotStarted", "The pod is assigned to " + node + ", which does not exist"
          + References.didYouMean(pod.facts(), Node.TYPE, node) + ".", "Correct or remove nodeName");
    }
    var hook = pod.containers().stream()
        .filter(each -> each.spec().lifecycle().hasPostStart() && each.status().state().hasWaiting()).findFirst()
        .map(each -> "; container " + each.spec().name() + " has a postStart hook, which may not have returned");
    return pod.error("PodNotStarted", pod.containers().isEmpty() ? node + " has not reported on the pod."
                : "The pod's containers are not running yet on " + node + hook.orElse("") + ".",
            "If this lasts, read the pod's events, and check that the node exists and is ready.")
        .quoting(pod.lastWarning());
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
      case "", "Pulled", "SuccessfulAttachVolume" -> notStarted(pod)
          .pendingUntil(step.firstTimestamp().orElse(Timestamps.lastTransition(pod.pod())).plus(Grace.UNEXPLAINED));
      default -> pod.error("PodSetupFailed", Phrases.withMessage("The pod cannot be set up on " + node, message),
              "Check the pod's limits, sysctls, host ports and runtime class, and then the node's conditions,"
                  + " container runtime, pod network and device drivers.")
          .relatedTo(node).pendingUntil(since.plus(Grace.RETRY));
    };
  }

  private static Finding unready(ExaminedPod pod) {
    var status = pod.pod().status();
    return ReadinessGates.unmet(pod.pod()).stream().findFirst()
        .map(gate -> pod.specError("PodNotReady", "The pod waits for its readiness gate " + gate + ".",
            "Check the controller that should set this condition, or remove the gate"))
        .orElseGet(() -> pod.error("PodNotReady",
            Phrases.withMessage("The pod is not ready", status.condition("Ready").map(PodCondition::message)
                .orElse("")),
            "Read the pod's events, and check that " + pod.node() + " is ready.").quoting(pod.lastWarning()))
        .pendingUntil(Timestamps.lastTransition(pod.pod()).plus(Grace.UNEXPLAINED));
  }
}
