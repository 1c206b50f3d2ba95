package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.ContainerRun;
import dev.keelson.agent.pod.End;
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
import dev.keelson.agent.runtime.container.ContainerWork;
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

  private final ContainerWork containers;
  private final ContainerStops stops;
  private final Prober prober;
  /** The runtime's sandboxes and containers when the agent started. */
  private final Inventory before;
  private final SignalSender signalSender;
  private final PodThreads threads;

  ContainerActions(
      ContainerWork containers, Prober prober, Inventory before, SignalSender signalSender, PodThreads threads) {
    this.containers = containers;
    this.stops = new ContainerStops(containers, prober, signalSender, threads);
    this.prober = prober;
    this.before = before;
    this.signalSender = signalSender;
    this.threads = threads;
  }

  /** Continues with a container that an earlier agent started. */
  void adopt(RuntimePod pod, ContainerRun container, Instance instance) {
    var id = instance.id().substring(instance.id().lastIndexOf('/') + 1);
    if (id.equals(pod.found().get(container.name()))) {
      pod.takeFound(container.name());
    }
    runs(pod, new Running(container.spec(), id, before.attempt(id), new PreStopHook()), switch (container.state()) {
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
    before.image(id).filter(_ -> before.runs(id))
        .ifPresent(image -> signalSender.soon(pod, new Signal.ImageFound(name, image)));
  }

  void begin(RuntimePod pod, ContainerSpec container, int attempt) {
    var object = pod.pod();
    var name = container.name();
    var target = pod.running(container.target()).map(Running::id);
    var found = pod.takeFound(name);
    int logAttempt = found.map(before::attempt).orElse(attempt); // the status of a found container may be out of date
    found.ifPresent(_ -> pod.put(name, new Inactive(logAttempt)));
    var sandboxId = pod.sandboxId();
    var preStop = new PreStopHook();
    pod.tasks.then(() -> {
      try {
        var sandbox = pod.taskState.sandbox.orElseThrow(
            () -> new ContainerWork.StartFailure("CreateContainerError", "the pod's sandbox no longer exists"));
        var begun = found.isPresent() ? containers.found(container.definition(), found.get())
            : containers.begin(object, container.definition(), attempt, sandbox, target, id -> signalSender.then(pod,
                () -> starts(pod, new Starting(container, id, attempt, preStop, Optional.empty()))));
        var running = new Running(container, begun.id(), logAttempt, preStop);
        if (begun.hookFailure().isPresent()) {
          failedHook(pod, object, running, begun, sandbox.address());
        } else {
          signalSender.then(pod, () -> began(pod, running, begun));
        }
      } catch (ContainerWork.StartFailure failed) {
        // A container from an earlier agent still runs, although this call failed. The retry must not start another.
        found.ifPresent(id -> signalSender.then(pod, () -> pod.returnFound(sandboxId.orElseThrow(), name, id)));
        signalSender.then(pod, () -> startFailed(pod, name, attempt, failed));
      } catch (CriFailure notStopped) {
        // After a failed postStart hook. The next attempt removes the container, because it needs its name.
        var failed = new ContainerWork.StartFailure("CreateContainerError", notStopped.text());
        signalSender.then(pod, () -> startFailed(pod, name, attempt, failed));
      } catch (RuntimeException | StackOverflowError broken) {
        // The pod's own content may cause these, so they must neither stop the agent nor leave the pod waiting.
        var failed = new ContainerWork.StartFailure("CreateContainerError", broken.toString());
        signalSender.then(pod, () -> startFailed(pod, name, attempt, failed));
      }
    });
  }

  private void startFailed(RuntimePod pod, String name, int attempt, ContainerWork.StartFailure failed) {
    failed.instance().ifPresentOrElse(_ -> pod.put(name, new Inactive(attempt)), () -> pod.deactivate(name));
    signalSender.handle(pod, new Signal.StartFailed(name, failed.reason(), failed.text(), failed.instance()));
  }

  /** Stops the container like any other, as kubelet does: with its preStop hook and its grace period. Blocks. */
  private void failedHook(RuntimePod pod, Pod object, Running running, ContainerWork.Started begun,
      String address) throws CriFailure, InterruptedException {
    var container = running.spec();
    var grace = RunSpec.of(object).grace();
    if (running.preStop().claim() instanceof PreStopHook.Pending) {
      containers.halt(object, container.definition(), begun.id(), address, grace, stops.warning(pod, container));
    } else {
      containers.end(begun.id(), grace);
    }
    var failed = new Signal.PostStartFailed(container.name(), begun.hookFailure().orElseThrow(), begun.instance(),
        containers.collect(object, container.definition(), begun.id()));
    signalSender.then(pod, () -> {
      pod.deactivate(container.name());
      signalSender.handle(pod, failed);
    });
  }

  private void starts(RuntimePod pod, Starting starting) {
    var container = starting.spec();
    pod.put(container.name(), starting);
    if (container.definition().lifecycle().hasPostStart()) {
      signalSender.handle(pod, new Signal.PostStartBegan(container.name()));
    }
    stops.follow(pod);
  }

  /** Called when the pod has changed, since it may be terminating now or have a shorter grace period. */
  void changed(RuntimePod pod) {
    signalSender.later(Duration.ZERO, () -> stops.follow(pod)); // after the state machine has seen the change
  }

  /** The container is registered before the signal, because the state machine may stop it at once. */
  private void began(RuntimePod pod, Running running, ContainerWork.Started begun) {
    var name = running.spec().name();
    if (pod.isGone()) {
      pod.deactivate(name);
      return; // The queued task that removes the pod also removes this container.
    }
    runs(pod, running, begun.startedAt());
    signalSender.handle(pod, new Signal.Started(name, begun.instance()));
    reportImage(pod, name, running.id());
    var object = pod.pod();
    signalSender.later(FIRST_CHECK, () -> threads.start(() -> checkExit(pod, object, running)));
  }

  private void runs(RuntimePod pod, Running running, Instant since) {
    var container = running.spec();
    pod.put(container.name(), running);
    prober.begin(pod.pod(), container, running.id(), pod.run().address(), since,
        signal -> signalSender.postProbeResult(pod, signal),
        (reason, message) -> signalSender.warn(pod, container, reason, message));
  }

  /** Stops a container. Does nothing if it has already exited, because that is signalled anyway. */
  void halt(RuntimePod pod, ContainerSpec container, Duration grace) {
    pod.running(container.name()).ifPresent(running -> {
      var object = pod.pod();
      var stop = stops.stop(pod, running, grace);
      stops.follow(pod);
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
      var kill = stops.kill(pod, active);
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
      containers.ended(object, running.spec().definition(), running.id()).ifPresent(
          end -> signalSender.then(pod, () -> ended(pod, running.spec().name(), running.id(), end)));
    } catch (CriFailure unknown) {
      // The next periodic check retries.
    }
  }

  private void ended(RuntimePod pod, String name, String id, End end) {
    if (pod.running(name).filter(running -> running.id().equals(id)).isPresent()) {
      pod.deactivate(name);
      prober.end(id);
      signalSender.handle(pod, new Signal.Exited(name, end));
      threads.start(() -> containers.remove(id));
    }
  }

  /** Checks those of the pod's containers that may have stopped. */
  void observe(RuntimePod pod, Predicate<String> stopped) {
    stops.follow(pod); // The state machine issues no stop while all containers are still starting or stopping.
    var object = pod.pod();
    for (var running : pod.running()) {
      if (stopped.test(running.id())) {
        threads.startUnlessRunning(running.id(), () -> checkExit(pod, object, running));
      }
    }
  }

  /** Stops the containers of a pod that was deleted from the API, and returns a task that waits for their exit. */
  Work forget(RuntimePod pod) {
    return stops.stopAll(pod);
  }
}
