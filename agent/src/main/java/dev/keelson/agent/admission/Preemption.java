package dev.keelson.agent.admission;

import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Chooses the pods that make room for a critical pod, with kubelet's result: as few Guaranteed pods as possible, then
 * as few Burstable ones, then as few BestEffort ones; among equals, those with the smallest requests.
 */
public final class Preemption {
  private Preemption() {}

  /** Returns the pods to preempt; none if the pod is not critical, already fits, or cannot be made to fit. */
  public static List<Pod> victims(Node node, Collection<Pod> running, Pod pod) {
    if (!PodPriority.isCritical(pod) || !unobtainable(node, running, pod).isEmpty()) {
      return List.of();
    }
    var missing = ResourceFit.missing(node, running, pod);
    var victims = new ArrayList<Pod>();
    var lowerClasses = new ArrayList<>(candidates(running, pod));
    for (var qos : List.of(QosClass.GUARANTEED, QosClass.BURSTABLE, QosClass.BEST_EFFORT)) {
      var inClass = new ArrayList<>(
          lowerClasses.stream().filter(each -> QosClass.of(each.spec()) == qos).toList());
      lowerClasses.removeAll(inClass);
      // Preempt pods of this class only for what the lower classes cannot free.
      var share = subtractRequests(subtractRequests(missing, victims), lowerClasses);
      while (!share.isEmpty()) {
        var victim = closest(inClass, share);
        inClass.remove(victim);
        victims.add(victim);
        share = subtractRequests(share, List.of(victim));
      }
    }
    return List.copyOf(victims.reversed());
  }

  /** Returns what the pod would still lack, by resource, after all pods that it outranks are gone. */
  static Map<String, Long> unobtainable(Node node, Collection<Pod> running, Pod pod) {
    return subtractRequests(ResourceFit.missing(node, running, pod), candidates(running, pod));
  }

  private static List<Pod> candidates(Collection<Pod> running, Pod critical) {
    return running.stream().filter(pod -> !PodPriority.isCritical(pod)
        || (pod.spec().hasPriority() && PodPriority.priority(pod) < PodPriority.priority(critical))).toList();
  }

  private static Pod closest(List<Pod> pods, Map<String, Long> missing) {
    return pods.stream().min(Comparator.comparingDouble((Pod pod) -> distance(pod, missing))
        .thenComparingLong(pod -> ResourceFit.requestsOf(pod).getOrDefault("memory", 0L))
        .thenComparingLong(pod -> ResourceFit.requestsOf(pod).getOrDefault("cpu", 0L))).orElseThrow();
  }

  /** Measures what is still missing without this pod, in fractions, so that bytes do not outweigh CPUs. */
  private static double distance(Pod pod, Map<String, Long> missing) {
    var left = subtractRequests(missing, List.of(pod));
    return missing.entrySet().stream()
        .mapToDouble(each -> Math.pow(left.getOrDefault(each.getKey(), 0L) / (double) each.getValue(), 2)).sum();
  }

  private static Map<String, Long> subtractRequests(Map<String, Long> missing, List<Pod> pods) {
    var left = new TreeMap<>(missing);
    for (var pod : pods) {
      ResourceFit.requestsOf(pod).forEach(
          (name, freed) -> left.computeIfPresent(name, (_, amount) -> amount > freed ? amount - freed : null));
    }
    return left;
  }
}
