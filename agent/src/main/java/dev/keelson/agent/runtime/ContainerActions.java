package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.ContainerExit;
import dev.keelson.agent.pod.ContainerRun;
import dev.keelson.agent.pod.Instance;
import dev.keelson.agent.pod.RunState;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.probe.Prober;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.pod.spec.RunSpec;
import dev.keelson.agent.runtime.PodThreads.Work;
import dev.keelson.agent.runtime.RuntimeContainer.Inactive;
import dev.keelson.agent.runtime.RuntimeContainer.Running;
import dev.keelson.agent.runtime.RuntimeContainer.Starting;
import dev.keelson.agent.runtime.container.ContainerOperations;
import dev.keelson.agent.runtime.container.Inventory;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Starts and stops the containers of pods, and detects their exits. The worker "pod lifecycle" owns it; blocking calls
 * run on {@link PodThreads}.
 */
final class ContainerActions {
  /** An early check for the exit of short-lived containers, which other containers may be waiting for. */
  private static final Duration FIRST_CHECK = Duration.ofMillis(200);

  private final ContainerOperations containers;
  private final ContainerStops stops;
  private final Prober prober;
  /** The runtime's sandboxes and containers when the agent started. */
  private final Inventory startupInventory;
  private final SignalSender signalSender;
  private final PodThreads threads;

  ContainerActions(
      ContainerOperations containers, Prober prober, Inventory startupInventory, SignalSender signalSender,
      PodThreads threads) {
    this.containers = containers;
    this.stops = new ContainerStops(containers, prober, signalSender, threads);
    this.prober = prober;
    this.startupInventory = startupInventory;
    this.signalSender = signalSender;
    this.threads = threads;
  }

  /** Continues with a container that an earlier agent started. */
  void adopt(RuntimePod pod, ContainerRun container, Instance instance) {
    var id = instance.id().substring(instance.id().lastIndexOf('/') + 1);
    if (id.equals(pod.found().get(container.name()))) {
      pod.takeFound(container.name());
    }
    markRunning(pod, new Running(container.spec(), id, startupInventory.attempt(id), new PreStopHook()),
        switch (container.state()) {
      case RunState.Running live -> live.startedAt();
      case RunState.Terminating terminating -> terminating.was().startedAt();
      case RunState.Idle _, RunState.PullingImage _, RunState.ImagePullFailed _,
          RunState.ImagePullBackOff _, RunState.Creating _, RunState.CreateFailed _,
          RunState.RestartBackOff _, RunState.Terminated _ -> signalSender.now();
    });
    reportImage(pod, container.name(), id);
  }

  /** Reports the image of an adopted container, if the earlier agent recorded it. */
  private void reportImage(RuntimePod pod, String name, String id) {
    startupInventory.image(id).filter(_ -> startupInventory.isRunning(id))
        .ifPresent(image -> signalSender.defer(pod, new Signal.ImageFound(name, image)));
  }

  void startContainer(RuntimePod pod, ContainerSpec container, int attempt) {
    var object = pod.pod();
    var name = container.name();
    var target = pod.running(container.target()).map(Running::id);
    var found = pod.takeFound(name);
    // The status of a found container may be out of date.
    int logAttempt = found.map(startupInventory::attempt).orElse(attempt);
    found.ifPresent(_ -> pod.put(name, new Inactive(logAttempt)));
    var sandboxId = pod.sandboxId();
    var preStop = new PreStopHook();
    pod.tasks.enqueue(() -> {
      try {
        var sandbox = pod.taskState.sandbox.orElseThrow(
            () -> new ContainerOperations.StartFailure("CreateContainerError", "the pod's sandbox no longer exists"));
        var started = found.isPresent() ? containers.adopt(container.definition(), found.get())
            : containers.createAndStart(object, container.definition(), attempt, sandbox, target,
                id -> signalSender.postTask(pod,
                () -> onStarting(pod, new Starting(container, id, attempt, preStop, Optional.empty()))));
        var running = new Running(container, started.id(), logAttempt, preStop);
        if (started.hookFailure().isPresent()) {
          stopAfterFailedHook(pod, object, running, started, sandbox.address());
        } else {
          signalSender.postTask(pod, () -> onStarted(pod, running, started));
        }
      } catch (ContainerOperations.StartFailure failed) {
        // A container from an earlier agent still runs, although this call failed. The retry must not start another.
        found.ifPresent(id -> signalSender.postTask(pod, () -> pod.returnFound(sandboxId.orElseThrow(), name, id)));
        signalSender.postTask(pod, () -> startFailed(pod, name, attempt, failed));
      } catch (CriFailure notStopped) {
        // After a failed postStart hook. The next attempt removes the container, because it needs its name.
        var failed = new ContainerOperations.StartFailure("CreateContainerError", notStopped.text());
        signalSender.postTask(pod, () -> startFailed(pod, name, attempt, failed));
      } catch (RuntimeException | StackOverflowError broken) {
        // The pod's own content may cause these, so they must neither stop the agent nor leave the pod waiting.
        var failed = new ContainerOperations.StartFailure("CreateContainerError", broken.toString());
        signalSender.postTask(pod, () -> startFailed(pod, name, attempt, failed));
      }
    });
  }

  private void startFailed(RuntimePod pod, String name, int attempt, ContainerOperations.StartFailure failed) {
    failed.instance().ifPresentOrElse(_ -> pod.put(name, new Inactive(attempt)), () -> pod.deactivate(name));
    signalSender.handle(pod, new Signal.StartFailed(name, failed.reason(), failed.text(), failed.instance()));
  }

  /** Stops the container like any other, as kubelet does: with its preStop hook and its grace period. Blocks. */
  private void stopAfterFailedHook(RuntimePod pod, Pod object, Running running, ContainerOperations.Started started,
      String address) throws CriFailure, InterruptedException {
    var container = running.spec();
    var grace = RunSpec.of(object).grace();
    if (running.preStop().claim() instanceof PreStopHook.Pending) {
      containers.stopWithHook(object, container.definition(), started.id(), address, grace,
          stops.hookWarner(pod, container));
    } else {
      containers.stopWithoutHook(started.id(), grace);
    }
    var failed = new Signal.PostStartFailed(container.name(), started.hookFailure().orElseThrow(), started.instance(),
        containers.collectExit(object, container.definition(), started.id()));
    signalSender.postTask(pod, () -> {
      pod.deactivate(container.name());
      signalSender.handle(pod, failed);
    });
  }

  private void onStarting(RuntimePod pod, Starting starting) {
    var container = starting.spec();
    pod.put(container.name(), starting);
    if (container.definition().lifecycle().hasPostStart()) {
      signalSender.handle(pod, new Signal.PostStartBegan(container.name()));
    }
    stops.advanceTermination(pod);
  }

  /** Called when the pod has changed, since it may be terminating now or have a shorter grace period. */
  void podUpdated(RuntimePod pod) {
    // After the state machine has seen the change.
    signalSender.setTimer(Duration.ZERO, () -> stops.advanceTermination(pod));
  }

  /** The container is registered before the signal, because the state machine may stop it at once. */
  private void onStarted(RuntimePod pod, Running running, ContainerOperations.Started started) {
    var name = running.spec().name();
    if (pod.isDeleted()) {
      pod.deactivate(name);
      return; // The queued task that removes the pod also removes this container.
    }
    markRunning(pod, running, started.startedAt());
    signalSender.handle(pod, new Signal.Started(name, started.instance()));
    reportImage(pod, name, running.id());
    var object = pod.pod();
    signalSender.setTimer(FIRST_CHECK, () -> threads.start(() -> checkExit(pod, object, running)));
  }

  private void markRunning(RuntimePod pod, Running running, Instant since) {
    var container = running.spec();
    pod.put(container.name(), running);
    prober.startProbing(pod.pod(), container, running.id(), pod.run().address(), since,
        signal -> signalSender.postProbeResult(pod, signal),
        (reason, message) -> signalSender.warn(pod, container, reason, message));
  }

  /** Stops a container. Does nothing if it has already exited, because that is signalled anyway. */
  void stopContainer(RuntimePod pod, ContainerSpec container, Duration grace) {
    pod.running(container.name()).ifPresent(running -> {
      var object = pod.pod();
      var stop = stops.stopTask(pod, running, grace);
      stops.advanceTermination(pod);
      threads.start(() -> {
        stop.run();
        checkExit(pod, object, running);
      });
    });
  }

  /** Kills a container. If it is in its postStart hook, the task that starts it reports the exit. */
  void kill(RuntimePod pod, ContainerSpec container) {
    pod.active(container.name()).ifPresent(active -> {
      var object = pod.pod();
      var kill = stops.killTask(pod, active);
      threads.start(() -> {
        kill.run();
        if (active instanceof Running running) {
          checkExit(pod, object, running);
        }
      });
    });
  }

  /** Finds out whether a container has exited, and how. Blocks. */
  private void checkExit(RuntimePod pod, Pod object, Running running) {
    try {
      containers.exitStatus(object, running.spec().definition(), running.id()).ifPresent(
          end -> signalSender.postTask(pod, () -> onExited(pod, running.spec().name(), running.id(), end)));
    } catch (CriFailure unknown) {
      // The next periodic check retries.
    }
  }

  private void onExited(RuntimePod pod, String name, String id, ContainerExit end) {
    if (pod.running(name).filter(running -> running.id().equals(id)).isPresent()) {
      pod.deactivate(name);
      prober.stopProbing(id);
      signalSender.handle(pod, new Signal.Exited(name, end));
      threads.start(() -> containers.remove(id));
    }
  }

  /** Checks those of the pod's containers that may have stopped. */
  void checkExits(RuntimePod pod, Predicate<String> stopped) {
    // The state machine issues no stop while all containers are still starting or stopping.
    stops.advanceTermination(pod);
    var object = pod.pod();
    for (var running : pod.running()) {
      if (stopped.test(running.id())) {
        threads.startUnlessRunning(running.id(), () -> checkExit(pod, object, running));
      }
    }
  }

  /** Stops the containers of a pod that was deleted from the API, and returns a task that waits for their exit. */
  Work stopDeletedPod(RuntimePod pod) {
    return stops.stopAll(pod);
  }
}
