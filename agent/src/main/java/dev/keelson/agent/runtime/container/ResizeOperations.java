package dev.keelson.agent.runtime.container;

import dev.keelson.agent.cgroup.ContainerResources;
import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.agent.metrics.PodMetrics;
import dev.keelson.agent.pod.resize.ResizeResult;
import dev.keelson.agent.runtime.config.ContainerRequest;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Changes the limits of a pod's cgroup and of its running containers. Blocks the calling pod thread. */
public final class ResizeOperations {
  private final Cri cri;
  private final PodCgroups cgroups;
  private final PodMetrics metrics;
  private final long machineMemoryBytes;

  public ResizeOperations(PodDependencies podDependencies, RuntimeSettings settings) {
    this.cri = podDependencies.cri();
    this.cgroups = podDependencies.cgroups();
    this.metrics = podDependencies.metrics();
    this.machineMemoryBytes = settings.memoryBytes();
  }

  private record Update(String name, String id, ContainerResources target) {}

  /**
   * Raises the pod's limits, lowers those of containers, lowers the pod's, and raises those of containers. So the
   * containers never have more than their pod, which cgroup v1 refuses. A step that fails ends the attempt.
   *
   * @param pod the pod with the new size
   * @param ids the ids of the containers to update, by name
   */
  public ResizeResult resize(Pod pod, Map<String, String> ids) {
    var updates = new TreeMap<>(ids).entrySet().stream()
        .map(each -> new Update(each.getKey(), each.getValue(), resources(pod, each.getKey()))).toList();
    var updated = new HashSet<String>();
    var errors = new ArrayList<String>();
    try {
      cgroups.raiseLimits(pod);
      memoryUsageError(pod, updates).ifPresent(errors::add);
      if (errors.isEmpty()) {
        for (var each : updates) {
          cgroups.decreases(pod, each.id(), each.target()).flatMap(lowered -> update(each, lowered, updated))
              .ifPresent(errors::add);
        }
      }
      if (errors.isEmpty()) {
        try (var _ = metrics.cgroup("update")) {
          cgroups.resize(pod);
        }
        updates.stream().filter(each -> !updated.contains(each.name())).toList()
            .forEach(each -> update(each, each.target(), updated).ifPresent(errors::add));
      }
    } catch (IOException failed) {
      errors.add("failed to resize the cgroup of the pod: " + failed.getMessage());
    }
    return new ResizeResult(updated, errors.isEmpty() ? Optional.empty() : Optional.of(aggregate(errors)));
  }

  private ContainerResources resources(Pod pod, String name) {
    return cgroups.resources(pod, Containers.find(pod.spec(), name).orElseThrow(), machineMemoryBytes);
  }

  /** Returns the error, if any. */
  private Optional<String> update(Update update, ContainerResources resources, Set<String> updated) {
    try {
      // Huge pages cannot be resized, and containerd appends their limits to those that it has.
      var limits = ContainerRequest.limits(resources).toBuilder().clearHugepageLimits();
      cri.containers().update(update.id(), limits.build());
    } catch (CriFailure failed) {
      if (!failed.isNotFound()) { // Otherwise it has exited, and its next run gets the new size.
        return Optional.of("failed to resize container \"" + update.name() + "\": " + failed.textWithCode());
      }
    }
    if (resources.equals(update.target())) {
      updated.add(update.name());
    }
    return Optional.empty();
  }

  /** Refuses limits below the current usage: with cgroup v2, the kernel would accept them and kill the container. */
  private Optional<String> memoryUsageError(Pod pod, List<Update> updates) throws IOException {
    var errors = new ArrayList<String>();
    long podLimit = PodAmounts.cgroupLimit(pod.spec(), "memory").map(Quantity::value).orElse(0L);
    cgroups.usage(pod).flatMap(usage -> belowUsage("pod", podLimit, usage.memory())).ifPresent(errors::add);
    var usages = cgroups.containerUsages(pod);
    for (var update : updates) {
      Optional.ofNullable(usages.get(update.id())).flatMap(usage ->
          belowUsage("container \"" + update.name() + "\"", update.target().memoryLimitBytes(), usage.memory()))
          .ifPresent(errors::add);
    }
    return errors.isEmpty() ? Optional.empty() : Optional.of("cannot decrease memory limits: " + aggregate(errors));
  }

  /** Inactive page cache does not count, because the kernel reclaims it for the new limit. */
  private static Optional<String> belowUsage(String what, long limit, Usage.Memory memory) {
    boolean decreases = limit > 0 && (memory.limitBytes() == 0 || limit < memory.limitBytes());
    return decreases && memory.workingSetBytes() >= limit ? Optional.of("attempting to set " + what + " memory limit ("
        + limit + ") below current usage (" + memory.workingSetBytes() + ")") : Optional.empty();
  }

  private static String aggregate(List<String> errors) {
    return errors.size() == 1 ? errors.getFirst() : errors.toString();
  }

  /** Makes room in the pod's cgroup for a container that is created with the pod's size. */
  public void widen(Pod pod) throws IOException {
    cgroups.raiseLimits(pod);
  }

  /** Whether the cgroup of a container has other limits than {@code pod} says. */
  public boolean differs(Pod pod, String name, String id) throws IOException {
    return cgroups.differs(pod, id, resources(pod, name));
  }
}
