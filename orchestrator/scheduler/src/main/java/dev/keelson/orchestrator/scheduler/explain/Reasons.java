package dev.keelson.orchestrator.scheduler.explain;

import dev.keelson.orchestrator.scheduler.explain.Verdict.Objection;
import dev.keelson.orchestrator.scheduler.plugin.device.DynamicResources;
import dev.keelson.orchestrator.scheduler.plugin.device.PodClaims;
import dev.keelson.orchestrator.scheduler.plugin.node.NodeAffinity;
import dev.keelson.orchestrator.scheduler.plugin.node.NodeDeclaredFeatures;
import dev.keelson.orchestrator.scheduler.plugin.node.NodePorts;
import dev.keelson.orchestrator.scheduler.plugin.node.NodeUnschedulable;
import dev.keelson.orchestrator.scheduler.plugin.node.TaintToleration;
import dev.keelson.orchestrator.scheduler.plugin.resource.NodeResourcesFit;
import dev.keelson.orchestrator.scheduler.plugin.topology.InterPodAffinity;
import dev.keelson.orchestrator.scheduler.plugin.topology.PodTopologySpread;
import dev.keelson.orchestrator.scheduler.plugin.volume.NodeVolumeLimits;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeBinding;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeRestrictions;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeZone;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.status.Remedy;
import dev.keelson.orchestrator.status.Remedy.Target;
import java.util.List;
import java.util.Optional;

/**
 * Describes an objection from its text and the pod alone. It gets no node, so it cannot reveal more about one than the
 * FailedScheduling event does.
 */
final class Reasons {
  static final String CORDONED = "cordoned";
  private static final String INSUFFICIENT = "Insufficient ";
  private static final String SYSTEM_TAINT = "node.kubernetes.io/";

  private Reasons() {}

  static Obstacle describe(Objection objection, PodInfo pod) {
    var reason = objection.reason();
    return switch (objection.filter()) {
      case NodeUnschedulable _ -> obstacle(CORDONED, reason, "Uncordon a node.", List.of());
      case TaintToleration _ -> taint(reason.substring(reason.indexOf('{') + 1, reason.lastIndexOf('}')), pod);
      case NodeAffinity _ -> obstacle("node selector or affinity not matched", reason,
          pod.constraints().nodes().required().isEmpty() && !pod.constraints().nodes().selector().isEverything()
              ? "Label a node with " + pod.constraints().nodes().selector() + ", or change the pod's nodeSelector."
              : "Change the pod's nodeSelector or nodeAffinity, or label a node to match them.", podTargets(pod));
      case NodeDeclaredFeatures _ -> obstacle("agent lacks a feature", reason,
          "Upgrade the node's agent, or remove the fields that need the feature from the pod.", podTargets(pod));
      case NodePorts _ -> obstacle("host port in use", reason, "Remove or change the pod's hostPort.", podTargets(pod));
      case NodeResourcesFit _ -> resource(objection).map(name -> insufficient(name, reason, pod)).orElseGet(() ->
          obstacle("pod limit reached", reason, "Delete other pods, or add a node.", List.of()));
      case PodTopologySpread _ -> spread(reason, pod);
      case InterPodAffinity _ -> affinity(reason, pod);
      case VolumeBinding _, VolumeZone _, VolumeRestrictions _, NodeVolumeLimits _ -> volume(objection, pod);
      case DynamicResources _ -> devices(reason, pod);
      default -> obstacle(reason, reason, "Change the pod so that it passes " + objection.filter().name() + ".",
          podTargets(pod));
    };
  }

  /** The resource of which the node has too little, if that is the objection. */
  static Optional<String> resource(Objection objection) {
    return Optional.of(objection.reason()).filter(reason -> reason.startsWith(INSUFFICIENT))
        .map(reason -> reason.substring(INSUFFICIENT.length()));
  }

  private static Obstacle insufficient(String resource, String reason, PodInfo pod) {
    return obstacle("not enough free " + Amount.label(resource), reason,
        "Request less than " + Amount.withLabel(resource, pod.demand().requests().amount(resource))
            + ", delete other pods, or add a node.", podTargets(pod));
  }

  /** {@code text} is {@code key: value}. Tolerating a taint that reports a node's condition would not help the pod. */
  static Obstacle taint(String text, PodInfo pod) {
    var taint = text.replaceFirst(": $", "").replace(": ", "=");
    var detail = "Taint " + taint;
    return switch (taint.startsWith(SYSTEM_TAINT) ? taint.substring(SYSTEM_TAINT.length()) : "") {
      case "unschedulable" -> obstacle(CORDONED, detail, "Uncordon a node.", List.of());
      case "not-ready", "unreachable", "network-unavailable" ->
          obstacle("not ready", detail, "Repair the node; its conditions give the cause.", List.of());
      case "memory-pressure", "disk-pressure", "pid-pressure" -> obstacle("under resource pressure", detail,
          "Free the resource that the taint " + taint + " names.", List.of());
      default -> obstacle("taint not tolerated", detail, "Add a toleration for " + taint + ".", podTargets(pod));
    };
  }

  private static Obstacle spread(String reason, PodInfo pod) {
    return reason.contains("missing required label")
        ? obstacle("topology label missing", reason,
            "Label the node with the topologyKey of the pod's topologySpreadConstraints, or change that key.",
            podTargets(pod))
        : obstacle("pods would be spread unevenly", reason,
            "Raise maxSkew, set whenUnsatisfiable: ScheduleAnyway, or make room in the emptiest domain.",
            podTargets(pod));
  }

  private static Obstacle affinity(String reason, PodInfo pod) {
    if (reason.contains("existing pods")) {
      return obstacle("another pod's anti-affinity", reason,
          "Change the labels that the other pod's podAntiAffinity selects, or add a node.", podTargets(pod));
    }
    return reason.contains("anti-affinity")
        ? obstacle("too close to a pod that it must avoid", reason,
            "Make the podAntiAffinity preferred instead of required, run fewer replicas, or add a node.",
            podTargets(pod))
        : obstacle("not near a pod that it requires", reason,
            "Start a pod that the podAffinity selects, or make it preferred instead of required.", podTargets(pod));
  }

  private static Obstacle volume(Objection objection, PodInfo pod) {
    var reason = objection.reason();
    var claims = pod.demand().claims().stream().limit(Limits.NAMES_MAX)
        .map(claim -> new Target("PersistentVolumeClaim", pod.id().namespace(), claim.name())).toList();
    return switch (objection.filter()) {
      case NodeVolumeLimits _ -> obstacle("volume limit reached", reason,
          "Move pods with volumes to other nodes, or add a node. A volume counts until it is detached.", claims);
      case VolumeRestrictions _ -> obstacle("volume in use by another pod", reason,
          "Stop the pod that uses the volume, or give this pod its own.", claims);
      case VolumeBinding _ when reason.equals(VolumeBinding.NO_CAPACITY) -> obstacle("not enough free storage", reason,
          "Request less storage, free some, or check that a CSI driver publishes its CSIStorageCapacities.", claims);
      case VolumeBinding _ when reason.contains("to bind") -> obstacle("no volume available", reason,
          "Create a PersistentVolume that fits the claim, or use a StorageClass that can provision one.", claims);
      default -> obstacle("volume not reachable", reason,
          "Make room on a node that can reach the volume, or use another claim.", claims);
    };
  }

  private static Obstacle devices(String reason, PodInfo pod) {
    var claims = pod.demand().devices().stream().filter(claim -> !claim.name().isEmpty()).limit(Limits.NAMES_MAX)
        .map(claim -> new Target("ResourceClaim", pod.id().namespace(), claim.name())).toList();
    var detail = Limits.truncate(reason);
    if (reason.equals(PodClaims.TOO_FEW)) {
      return obstacle("not enough free devices", detail, "Stop pods that hold such devices, request fewer or others,"
          + " or check that the driver publishes its ResourceSlices.", claims);
    }
    if (reason.equals(PodClaims.UNAVAILABLE)) {
      return obstacle("allocated devices not reachable", detail,
          "Make room on a node that can reach the claim's devices, or use another claim.", claims);
    }
    return obstacle("a device claim is not ready", detail, "Resolve this: " + reason + ".",
        claims.isEmpty() ? podTargets(pod) : claims);
  }

  static List<Target> podTargets(PodInfo pod) {
    return List.of(new Target("Pod", pod.id().namespace(), pod.id().name()));
  }

  private static Obstacle obstacle(String problem, String detail, String remedy, List<Target> targets) {
    return new Obstacle(problem, detail, new Remedy(Limits.truncate(remedy), targets));
  }
}
