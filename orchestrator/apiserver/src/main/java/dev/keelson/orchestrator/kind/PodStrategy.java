package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.defaults.PodDefaults;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodIP;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.PodQOSClass;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Collectors;

/** The changes that the server makes when a pod or one of its subresources is written. */
final class PodStrategy {
  /** Admission may have added resources to containers, so the pod-level resources are defaulted again. */
  static final Strategy<Pod> STRATEGY = Strategy.of(Pod.TYPE)
      .create(PodDefaults::podLevelResources).create(InitialStatus::pod)
      .withDropDisabled(PodStrategy::prepareForRelease);

  private PodStrategy() {}

  private static void prepareForRelease(Pod pod, Pod old, Release release) {
    DisabledPodFields.dropFromSpec(pod.spec(), old.spec(), release);
    if (!old.isPresent()) {
      MatchLabelKeys.merge(pod, release);
      InitialStatus.addGatedCondition(pod, release);
    }
  }

  /** Restores what clients may leave out: the QoS class, which is immutable, and observed generations. */
  static void prepareStatus(Pod pod, Pod old, Release release) {
    var status = pod.editStatus();
    var before = old.status();
    if (before.hasQosClass() && status.qosClass() == PodQOSClass.UNSET) {
      status.setQosClassText(before.qosClassText());
    }
    if (status.observedGeneration() == 0 && before.hasObservedGeneration()) {
      status.setObservedGeneration(before.observedGeneration());
    }
    // Conditions of the same type are paired in their order.
    var conditions = before.conditions().stream()
        .collect(Collectors.groupingBy(PodCondition::type, Collectors.toCollection(ArrayDeque<PodCondition>::new)));
    for (var condition : status.conditions()) {
      var earlier = conditions.get(condition.type());
      var paired = earlier == null || earlier.isEmpty() ? PodCondition.ABSENT : earlier.remove();
      if (condition.observedGeneration() == 0 && paired.hasObservedGeneration()) {
        condition.setObservedGeneration(paired.observedGeneration());
      }
    }
    DisabledPodFields.dropFromStatus(status, before, release);
  }

  static void defaults(Pod pod, Release release) {
    var status = pod.editStatus();
    if (release.atLeast(Release.V1_33)) {
      syncPodIps(status);
      if (pod.spec().terminationGracePeriodSeconds().orElse(0) < 0) {
        pod.editSpec().setTerminationGracePeriodSeconds(1);
      }
    } else {
      status.setPhaseIfUnset(PodPhase.PENDING);
    }
  }

  /** {@code podIP} is the first of {@code podIPs}. If they differ it wins, because older clients know only it. */
  private static void syncPodIps(PodStatus status) {
    var single = status.podIP();
    var first = status.podIPs().isEmpty() ? "" : status.podIPs().getFirst().ip();
    if (single.isEmpty() && !first.isEmpty()) {
      status.setPodIP(first);
    } else if (!single.equals(first)) {
      status.setPodIPs(List.of(PodIP.empty().setIp(single)));
    }
  }

  /** Since 1.35 a pod takes the labels of its binding, and loses its nominatedNodeName. */
  static void prepareBinding(Pod pod, Pod old, Release release) {
    if (!release.has(Feature.POD_TOPOLOGY_LABELS_ADMISSION)) {
      pod.editMetadata().setLabels(old.metadata().labels());
    }
    if (release.has(Feature.CLEARING_NOMINATED_NODE_NAME_AFTER_BINDING)) {
      pod.editStatus().removeNominatedNodeName();
    }
  }

  /** Discards changes to anything but resources. Validation refuses containers that are added, removed or renamed. */
  static void prepareResize(Pod pod, Pod old, Release release) {
    if (!release.has(Feature.IN_PLACE_POD_VERTICAL_SCALING)) {
      return;
    }
    var desired = pod.spec();
    if (desired.containers().size() != old.spec().containers().size()
        || desired.initContainers().size() != old.spec().initContainers().size()) {
      return;
    }
    var spec = old.spec().copy();
    spec.setContainers(resized(spec.containers(), desired.containers()));
    spec.setInitContainers(resized(spec.initContainers(), desired.initContainers()));
    if (release.has(Feature.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING)) {
      spec.setResources(desired.resources());
    }
    pod.setSpec(spec);
  }

  private static List<Container> resized(List<Container> containers, List<Container> desired) {
    for (int i = 0; i < containers.size(); i++) {
      var wanted = desired.get(i);
      if (!wanted.name().equals(containers.get(i).name())) {
        return desired;
      }
      containers.get(i).setResources(wanted.resources()).setResizePolicy(wanted.resizePolicy());
    }
    return containers;
  }
}
