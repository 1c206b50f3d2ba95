package dev.keelson.agent.pod.resize;

import dev.keelson.agent.pod.ContainerRun;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.RunState.Creating;
import dev.keelson.agent.pod.RunState.Running;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tracks the desired, allocated and actuated sizes of one pod. The worker "pod lifecycle" owns it. */
public final class PodResize {
  /** The type of the condition while the desired size is not allocated. */
  public static final String PENDING = "PodResizePending";

  /** The type of the condition while the allocated size is not actuated. */
  public static final String IN_PROGRESS = "PodResizeInProgress";

  /**
   * The desired size was not admitted.
   *
   * @param generation the pod's generation at the last attempt
   */
  public record Pending(PendingResize why, long generation) {}

  /**
   * The allocated size is being actuated.
   *
   * @param generation the pod's generation when the size was allocated
   * @param error the error of the last attempt
   * @param failures how many attempts have failed
   */
  public record Progress(long generation, Optional<String> error, int failures) {}

  private PodSize desired;
  private PodSize allocated;

  /** The size of the pod's cgroup. */
  private PodSize actuated;

  /** The size that each container was given last. */
  private final Map<String, PodSize> containers = new HashMap<>();

  /** Containers whose cgroups may not have that size. */
  private final Set<String> uncertain = new HashSet<>();

  private Optional<Pending> pending;
  private Optional<Progress> progress = Optional.empty();

  /** Whether the runtime is carrying out a plan. */
  private boolean busy;

  /** When a failed plan is tried again. */
  private Instant retryAt = Instant.MIN;

  /** Takes a pod with its allocated size, and restores the progress from a status that an earlier agent wrote. */
  public PodResize(Pod pod) {
    allocated = PodSize.of(pod);
    desired = allocated;
    actuated = pod.status().hasStartTime() ? SizeRecovery.actuated(pod) : allocated;
    pending = pod.status().condition(PENDING).map(found -> new Pending(
        new PendingResize(found.reason(), found.message()), found.observedGeneration()));
    pod.status().condition(IN_PROGRESS).ifPresent(found -> begin(found.observedGeneration()));
    if (progress.isEmpty() && !actuated.equals(allocated)) {
      begin(pod.metadata().generation());
    }
    allocated.containers().keySet().forEach(name -> containers.put(name, actuated));
  }

  private void begin(long generation) {
    progress = Optional.of(new Progress(generation, Optional.empty(), 0));
    retryAt = Instant.MIN;
  }

  public PodSize desired() {
    return desired;
  }

  public PodSize allocated() {
    return allocated;
  }

  public PodSize actuated() {
    return actuated;
  }

  /** A container that does not run will get the allocated size. */
  public PodSize actuated(ContainerRun container) {
    return container.isAlive() || container.state() instanceof Creating
        ? containers.getOrDefault(container.name(), actuated) : allocated;
  }

  public Optional<Pending> pending() {
    return pending;
  }

  public Optional<Progress> progress() {
    return progress;
  }

  public boolean isAllocated() {
    return desired.equals(allocated);
  }

  /** Sets the desired size, and returns whether it has changed. */
  public boolean setDesired(PodSize size) {
    boolean changed = !size.equals(desired);
    if (changed) {
      desired = size;
    }
    if (isAllocated()) {
      pending = Optional.empty();
    }
    return changed;
  }

  /** Records that the desired size was not admitted. Returns whether the generation or the reason is new. */
  public boolean refuse(PendingResize why, long generation) {
    boolean known = pending.filter(last -> last.generation() == generation && last.why().reason().equals(why.reason()))
        .isPresent();
    pending = Optional.of(new Pending(why, generation));
    return !known;
  }

  /** Records that the node has admitted the desired size. */
  public void allocate(long generation) {
    allocated = desired;
    pending = Optional.empty();
    begin(generation);
  }

  /** Records that the container is being created, with the allocated size. */
  public void markCreated(String container) {
    containers.put(container, allocated);
    uncertain.remove(container);
  }

  /** Records that the cgroup of an adopted container does not have the size that its status shows. */
  public void markDrifted(String container, long generation) {
    uncertain.add(container);
    if (progress.isEmpty()) {
      begin(generation);
    }
  }

  /** Returns the containers whose {@code resizePolicy} requires a restart to get the allocated size. */
  public List<String> toRestart(PodRun run) {
    return run.containers().stream().filter(each -> each.state() instanceof Running && needsRestart(each))
        .map(ContainerRun::name).toList();
  }

  private boolean needsRestart(ContainerRun container) {
    var changes = changes(container);
    return container.spec().definition().resizePolicy().stream().anyMatch(policy ->
        policy.restartPolicy().equals("RestartContainer")
            && changes.contains(policy.resourceName()));
  }

  private List<String> changes(ContainerRun container) {
    return actuated(container).changes(allocated, container.name());
  }

  private List<ContainerRun> outdated(PodRun run) {
    return run.containers().stream().filter(each -> !changes(each).isEmpty()
        || (each.state() instanceof Running && uncertain.contains(each.name()))).toList();
  }

  /**
   * Begins the next attempt, unless one is under way or not due. It also waits for containers that are starting or
   * stopping with another size, because the pod's cgroup cannot shrink below theirs.
   */
  public Optional<ResizePlan> beginAttempt(PodRun run, Instant now) {
    if (progress.isEmpty() || busy || now.isBefore(retryAt)) {
      return Optional.empty();
    }
    var outdated = outdated(run);
    if (!outdated.stream().allMatch(each -> each.state() instanceof Running)) {
      return Optional.empty();
    }
    busy = true;
    return Optional.of(
        new ResizePlan(allocated, outdated.stream().collect(Collectors.toMap(ContainerRun::name, this::actuated))));
  }

  /**
   * Records the result of a plan. The resize has completed if it is no longer in {@link #progress}.
   *
   * @param retry when to try again after an error
   */
  public void finish(ResizePlan plan, ResizeResult result, PodRun run, Instant retry) {
    busy = false;
    plan.containers().forEach((name, before) -> {
      if (result.updated().contains(name)) {
        uncertain.remove(name);
        // A container that has restarted meanwhile has a newer size.
        containers.merge(name, plan.target(), (now, target) -> now.equals(before) ? target : now);
      } else {
        uncertain.add(name); // It may have got the decreases without the increases.
      }
    });
    if (result.error().isEmpty()) {
      actuated = plan.target();
    }
    if (!plan.target().equals(allocated)) {
      return;
    }
    if (result.error().isPresent()) {
      progress = progress.map(last -> new Progress(last.generation(), result.error(), last.failures() + 1));
      retryAt = retry;
    } else if (outdated(run).isEmpty()) {
      progress = Optional.empty();
    }
  }
}
