package dev.keelson.agent.offline;

import dev.keelson.agent.pod.staticpod.MirrorPods;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.VolumeSources;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which saved pods start without the API. The cluster may have replaced any of them while the machine was off,
 * so a pod starts only if it is known to tolerate a second instance.
 *
 * @param started the uids of the pods that start
 * @param withheld why each of the others waits for the API; static pods are in neither
 */
record StartPlan(Set<String> started, Map<ObjectKey, String> withheld) {
  static final StartPlan NONE = new StartPlan(Set.of(), Map.of());

  /** The pods of other controllers, such as database operators, may have identities like those of a StatefulSet. */
  private static final Set<String> CONTROLLERS =
      Set.of("apps/v1 ReplicaSet", "apps/v1 DaemonSet", "v1 ReplicationController");
  private static final int NAMED_MAX = 5;

  /** @param volumes finds the volume that is bound to a claim */
  static StartPlan of(List<Pod> pods, Function<ObjectKey, Optional<PersistentVolume>> volumes) {
    var started = new HashSet<String>();
    var withheld = new TreeMap<ObjectKey, String>();
    pods.stream().filter(pod -> !MirrorPods.isMirror(pod) && !PodPhases.isTerminal(pod))
        .forEach(pod -> reasonToWait(pod)
        .or(() -> pod.status().hasStartTime() ? Optional.empty() : Optional.of("not admitted yet"))
        .or(() -> VolumeClaims.usedBy(pod).stream()
            .filter(claim -> volumes.apply(claim).filter(StartPlan::isLocal).isEmpty())
            .findFirst().map(claim -> "claim " + claim.name() + " may be used elsewhere"))
        .ifPresentOrElse(why -> withheld.put(ObjectKey.of(pod), why), () -> started.add(pod.uid())));
    return new StartPlan(started, withheld);
  }

  /** Returns why the pod cannot start without the API, whatever its claims are bound to. */
  static Optional<String> reasonToWait(Pod pod) {
    if (pod.isDeleting() || PodPhases.isTerminal(pod) || pod.status().isTrue("DisruptionTarget")) {
      return Optional.of("terminating");
    }
    if (Fencing.isRequested(pod)) {
      return Optional.of("fenced");
    }
    for (var owner : pod.metadata().ownerReferences()) {
      if (!CONTROLLERS.contains(owner.apiVersion() + " " + owner.kind())) {
        return Optional.of("owned by " + owner.kind() + " " + owner.name());
      }
    }
    var spec = pod.spec();
    if (spec.restartPolicy().orElse(RestartPolicy.ALWAYS) != RestartPolicy.ALWAYS) {
      return Optional.of("runs to completion");
    }
    if (PodClaims.hasClaims(pod)) {
      return Optional.of("has resource claims");
    }
    return spec.volumes().stream().filter(volume -> !isLocal(volume) && VolumeClaims.nameIn(pod, volume).isEmpty())
        .findFirst().map(volume -> "volume " + volume.name() + " may be used elsewhere");
  }

  private static boolean isLocal(Volume volume) {
    return VolumeSources.isPrivate(volume) || volume.hasHostPath();
  }

  /** A path that is not tied to a node may be the mount of a shared file system. */
  private static boolean isLocal(PersistentVolume volume) {
    var spec = volume.spec();
    return (spec.hasLocal() || spec.hasHostPath()) && spec.nodeAffinity().hasRequired();
  }

  /** Returns a summary for the log and the node's event. */
  String summary() {
    var named = withheld.entrySet().stream().limit(NAMED_MAX)
        .map(pod -> pod.getKey() + " (" + pod.getValue() + ")").collect(Collectors.joining(", "));
    return "started " + started.size() + " of " + (started.size() + withheld.size()) + " pods from the saved state"
        + (withheld.isEmpty() ? "" : "; withheld " + named)
        + (withheld.size() > NAMED_MAX ? " and " + (withheld.size() - NAMED_MAX) + " more" : "");
  }
}
