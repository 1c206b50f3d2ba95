package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.pods.Adoption;
import dev.keelson.orchestrator.controller.pods.Expectations;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the pods of daemon sets, and the daemon sets of pods. */
final class DaemonPods {
  private final Lister<DaemonSet> sets;
  private final Lister<Pod> pods;
  private final Adoption<Pod> adoption;
  private final Expectations expectations;

  DaemonPods(ControllerContext context) {
    sets = context.informers().of(DaemonSet.TYPE);
    pods = context.informers().of(Pod.TYPE);
    adoption = new Adoption<>(context.client(), DaemonSet.TYPE, Pod.TYPE);
    expectations = new Expectations(pods, context.clock());
  }

  Expectations expectations() {
    return expectations;
  }

  /** Must be called for each added or changed pod, before any key is added to the queue. */
  void observe(Pod pod) {
    OwnerReferences.controllerKey(pod, DaemonSet.TYPE).ifPresent(set -> expectations.observeChild(set, pod));
  }

  /** The pod's controller, or without one the sets that may adopt it. */
  Stream<ObjectKey> setsOf(Pod pod) {
    return OwnerReferences.controllerOrAdopters(pod, sets, set -> LabelSelector.of(set.spec().selector()));
  }

  List<DaemonPod> claimPods(DaemonSet set) {
    var candidates = new ArrayList<>(pods.controlledBy(set.uid()));
    candidates.addAll(pods.orphansIn(set.namespace()));
    return adoption.claim(set, LabelSelector.of(set.spec().selector()), candidates).stream()
        .map(DaemonPod::new)
        .toList();
  }
}
