package dev.keelson.agent.runtime;

import dev.keelson.agent.fencing.FencingFailure;
import dev.keelson.agent.metrics.Timer;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.lifecycle.TrackedPod;
import dev.keelson.agent.runtime.RuntimeContainer.Active;
import dev.keelson.agent.runtime.RuntimeContainer.Inactive;
import dev.keelson.agent.runtime.RuntimeContainer.Running;
import dev.keelson.agent.runtime.RuntimeContainer.Starting;
import dev.keelson.agent.runtime.SandboxState.Absent;
import dev.keelson.agent.runtime.SandboxState.Present;
import dev.keelson.agent.runtime.container.Sandbox;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * A pod in the container runtime: its sandbox and its containers. The worker "pod lifecycle" (the loop) owns it, except
 * where a field says otherwise.
 */
final class RuntimePod extends TrackedPod {
  final PodTasks tasks;
  final TaskState taskState = new TaskState();
  /** Limits the pod's concurrent pulls: it may have thousands of containers, and each pull parses its secrets. */
  final Semaphore pulls = new Semaphore(4, true);
  /** Limits how many results this pod may queue for the loop, because each takes longer for a larger pod. */
  final Semaphore loopPermits = new Semaphore(16, true);
  /** The ids of the images that the pod may mount without another check of its credentials. Thread-safe. */
  final Set<String> volumeImages = ConcurrentHashMap.newKeySet();

  /** Measures the pod's first start; empty once it runs, and for a pod that an earlier agent started. */
  Optional<Timer.Span> firstStart = Optional.empty();

  /** Why the pod gets no sandbox. Written by its tasks. */
  volatile Optional<FencingFailure> fencingFailure = Optional.empty();

  private final Map<String, RuntimeContainer> containers = new HashMap<>();
  private SandboxState sandbox;
  private int sandboxAttempts;
  private boolean deleted;

  /** Owned by the pod's {@link #tasks}, not by the loop: each task sees what the one before it has left. */
  static final class TaskState {
    Optional<Sandbox> sandbox = Optional.empty();
    /** The number of consecutive failures to create the sandbox. */
    int sandboxFailures;
    /** The number of consecutive failures to allocate the devices of plugins. */
    int allocationFailures;
  }

  /** @param sandboxAttempts how many sandboxes the pod has had */
  RuntimePod(Pod pod, PodRun run, PodTasks tasks, SandboxState sandbox, int sandboxAttempts) {
    super(pod, run);
    this.tasks = tasks;
    this.sandbox = sandbox;
    this.sandboxAttempts = sandboxAttempts;
  }

  boolean isDeleted() {
    return deleted;
  }

  void markDeleted() {
    deleted = true;
  }

  Optional<String> sandboxId() {
    return switch (sandbox) {
      case Present(var id, _) -> Optional.of(id);
      case Absent _ -> Optional.empty();
    };
  }

  boolean hasSandbox(String id) {
    return sandboxId().filter(id::equals).isPresent();
  }

  /** Counts an attempt to create a sandbox, and returns its number, from 0. */
  int nextSandboxAttempt() {
    return sandboxAttempts++;
  }

  int lastSandboxAttempt() {
    return sandboxAttempts - 1;
  }

  void sandboxReady(String id) {
    sandbox = new Present(id, found());
  }

  void dropSandbox() {
    sandbox = new Absent();
  }

  /** Returns the ids of running containers from an earlier agent that are not adopted yet, by name. */
  Map<String, String> found() {
    return switch (sandbox) {
      case Present(_, var found) -> found;
      case Absent _ -> Map.of();
    };
  }

  /** Removes a container from {@link #found}, and returns its id. */
  Optional<String> takeFound(String name) {
    var id = Optional.ofNullable(found().get(name));
    if (sandbox instanceof Present present) {
      sandbox = present.without(name);
    }
    return id;
  }

  /** Undoes {@link #takeFound}, unless the pod has lost that sandbox since. */
  void returnFound(String sandboxId, String name, String id) {
    if (sandbox instanceof Present present && present.id().equals(sandboxId)) {
      sandbox = present.with(name, id);
    }
  }

  Optional<RuntimeContainer> container(String name) {
    return Optional.ofNullable(containers.get(name));
  }

  Optional<Active> active(String name) {
    return containers.get(name) instanceof Active active ? Optional.of(active) : Optional.empty();
  }

  Optional<Running> running(String name) {
    return containers.get(name) instanceof Running running ? Optional.of(running) : Optional.empty();
  }

  List<Running> running() {
    return containers.values().stream().filter(Running.class::isInstance).map(Running.class::cast).toList();
  }

  /** There is at most one, because the pod's tasks start one container after another. */
  Optional<Starting> starting() {
    return containers.values().stream().filter(Starting.class::isInstance).map(Starting.class::cast).findAny();
  }

  void put(String name, RuntimeContainer container) {
    containers.put(name, container);
  }

  /** The container keeps the number of its attempt, for its log. */
  void deactivate(String name) {
    containers.computeIfPresent(name, (_, container) -> new Inactive(container.attempt()));
  }
}
