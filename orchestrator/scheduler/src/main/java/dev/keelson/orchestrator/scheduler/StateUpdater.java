package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.queue.SchedulingQueue;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterState;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.read.NodeReader;
import dev.keelson.orchestrator.scheduler.snapshot.read.PodReader;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Updates cluster state and queue from the informers, object by object. Only the worker "scheduler" uses it. */
final class StateUpdater {
  private final Lister<Pod> pods;
  private final Lister<Node> nodes;
  private final ClusterState state;
  private final SchedulingQueue queue;
  private final Predicate<String> isOurs;

  /** The last processed version of each pod. */
  private final Map<ObjectKey, PodInfo> known = new HashMap<>();

  /** {@code isOurs}: whether pods of that schedulerName are placed here. */
  StateUpdater(
      Lister<Pod> pods, Lister<Node> nodes, ClusterState state, SchedulingQueue queue, Predicate<String> isOurs) {
    this.pods = pods;
    this.nodes = nodes;
    this.state = state;
    this.queue = queue;
    this.isOurs = isOurs;
  }

  void syncNode(ObjectKey key, Instant now) {
    var node = nodes.get(key).map(NodeReader::read);
    if (node.isEmpty()) {
      state.removeNode(key.name());
      queue.changed(new Change.NodeRemoved(key.name()), now);
      return;
    }
    var before = state.put(node.get());
    if (before.isEmpty()) {
      queue.changed(new Change.NodeAdded(node.get()), now);
    } else if (!before.get().equals(node.get())) {
      nodeChanged(before.get(), node.get(), now);
    }
  }

  private void nodeChanged(NodeFacts before, NodeFacts after, Instant now) {
    queue.changed(new Change.NodeChanged(before, after), now);
  }

  void volumesChanged(Instant now) {
    queue.changed(new Change.VolumesChanged(), now);
  }

  void syncPod(ObjectKey key, Instant now) {
    var object = pods.get(key).filter(pod -> !PodPhases.isTerminal(pod));
    var before = Optional.ofNullable(known.get(key));
    var after = object.map(PodReader::read);
    if (before.isPresent() && !before.map(PodInfo::uid).equals(after.map(PodInfo::uid))) {
      removePod(key, before.get(), now);
    }
    if (after.isPresent()) {
      known.put(key, after.get());
      var itself = before.filter(pod -> pod.uid().equals(after.get().uid()));
      if (after.get().placement().node().isEmpty()) {
        putPending(object.get(), itself, after.get(), now);
      } else {
        putAssigned(itself, after.get(), now);
      }
    }
  }

  private void removePod(ObjectKey key, PodInfo pod, Instant now) {
    known.remove(key);
    queue.remove(pod.uid());
    var nominated = state.nominatedNode(pod.uid()).map(pod::on);
    // The pod's resources are freed even if it was only assumed on a node, or nominated for one.
    state.removePod(pod.uid()).or(() -> nominated).ifPresent(held -> queue.changed(new Change.PodGone(held), now));
  }

  private void putAssigned(Optional<PodInfo> before, PodInfo pod, Instant now) {
    queue.remove(pod.uid());
    state.put(pod);
    if (before.isEmpty() || before.get().placement().node().isEmpty()) {
      queue.changed(new Change.PodPlaced(pod), now);
    } else if (!before.get().demand().equals(pod.demand())
        || !before.get().id().labels().equals(pod.id().labels())) {
      queue.changed(new Change.PodChanged(before.get(), pod), now);
    }
  }

  private void putPending(Pod object, Optional<PodInfo> before, PodInfo pod, Instant now) {
    var gated = !object.spec().schedulingGates().isEmpty();
    if (gated || pod.placement().deleting() || !isOurs.test(schedulerName(object))) {
      queue.remove(pod.uid());
      // A finalizer may keep it for a long time, so the node that was reserved for it becomes available.
      dropNomination(pod, now);
      return;
    }
    var nominated = pod.placement().nominatedNode();
    if (!nominated.isEmpty()) {
      state.nominate(pod, nominated);
    } else if (before.filter(old -> !old.placement().nominatedNode().isEmpty()).isPresent()) {
      // The nomination was cleared. If the pod had none before, a new one may just not be written yet.
      dropNomination(pod, now);
    }
    if (!state.holds(pod.uid())) {
      queue.put(pod, now);
    }
  }

  private void dropNomination(PodInfo pod, Instant now) {
    state.nominatedNode(pod.uid()).ifPresent(node -> {
      state.withdrawNomination(pod.uid());
      queue.changed(new Change.PodGone(pod.on(node)), now);
    });
  }

  static String schedulerName(Pod pod) {
    return pod.spec().hasSchedulerName() ? pod.spec().schedulerName() : "default-scheduler";
  }
}
