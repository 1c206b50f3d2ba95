package dev.keelson.agent.eviction;

import dev.keelson.agent.admission.PodPriority;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A candidate for eviction, with the criteria for choosing. */
record Victim(Pod pod, Consumption consumption) {
  /** Chooses the pod to evict: first those above their requests, then by priority, then by the size of the excess. */
  static Optional<Victim> choose(List<Victim> victims, Resource resource) {
    return victims.stream().filter(victim -> !PodPriority.isCritical(victim.pod())).min(
        Comparator.comparing((Victim victim) -> victim.excess(resource) <= 0)
            .thenComparingInt(victim -> PodPriority.priority(victim.pod()))
            .thenComparing(Comparator.comparingLong((Victim victim) -> victim.excess(resource)).reversed())
            .thenComparing(victim -> victim.pod().uid()));
  }

  private long excess(Resource resource) {
    return consumption.total() - requested(resource);
  }

  private long requested(Resource resource) {
    return PodAmounts.requests(pod.spec()).get(resourceName(resource)).value();
  }

  /** Returns the resource's name in pod specs and messages. */
  static String resourceName(Resource resource) {
    return switch (resource) {
      case MEMORY -> "memory";
      case DISK, IMAGE_DISK -> "ephemeral-storage";
      case FILES, IMAGE_FILES -> "inodes";
      case PROCESSES -> "pids";
    };
  }
}
