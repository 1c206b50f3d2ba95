package dev.keelson.agent.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.ContainerRun;
import dev.keelson.agent.pod.ContainerState;
import dev.keelson.agent.pod.End;
import dev.keelson.agent.pod.Instance;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.probe.Prober;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.pod.spec.PodSpec;
import dev.keelson.agent.runtime.container.ContainerWork;
import dev.keelson.agent.runtime.container.Inventory;
import dev.keelson.agent.runtime.cri.CriFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Starts and stops the containers of pods, and notices their end. Owned by the loop; what blocks runs elsewhere. */
final class ContainerActions {
  /** Many containers have finished by then, and others wait for them. */
  private static final Duration FIRST_LOOK = Duration.ofMillis(200);

  private final ContainerWork containers;
  private final ContainerStops stops;
  private final Prober prober;
  /** What ran before this process started. */
  private final Inventory before;
  private final SignalSender signalSender;
  private final Executor threads;

  ContainerActions(
      ContainerWork containers, Prober prober, Inventory before, SignalSender signalSender, Executor threads) {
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
    pod.found.remove(container.name(), id);
    pod.attempts.put(container.name(), before.attempt(id));
    runs(pod, container.spec(), id, switch (container.state()) {
      case ContainerState.Live live -> live.startedAt();
      case ContainerState.Halting halting -> halting.was().startedAt();
      case ContainerState.Idle _, ContainerState.Fetching _, ContainerState.FetchFailed _,
          ContainerState.FetchDelayed _, ContainerState.Creating _, ContainerState.CreateFailed _,
          ContainerState.Crashed _, ContainerState.Done _ -> signalSender.now();
    });
    reportImage(pod, container.name(), id);
  }

  /** Of a container that an earlier agent started. If that has not recorded the image, the container stays. */
  private void reportImage(RuntimePod pod, String name, String id) {
    before.image(id).filter(_ -> before.runs(id))
        .ifPresent(image -> signalSender.soon(pod, new Signal.ImageFound(name, image)));
  }

  void begin(RuntimePod pod, ContainerSpec container, int attempt) {
    var object = pod.pod();
    var name = container.name();
    var target = Optional.ofNullable(pod.running.get(container.json().path("targetContainerName").asText("")));
    var found = Optional.ofNullable(pod.found.remove(name));
    found.ifPresent(id -> pod.attempts.put(name, before.attempt(id))); // the name of its log has the real attempt
    var sandboxId = pod.sandboxId;
    pod.lane.then(() -> {
      try {
        var sandbox = pod.sandbox.orElseThrow(
            () -> new ContainerWork.StartFailure("CreateContainerError", "the pod's sandbox is gone"));
        var begun = found.isPresent() ? containers.found(container.json(), found.get())
            : containers.begin(object, container.json(), attempt, sandbox, target,
                id -> signalSender.then(() -> starts(pod, container, id, attempt)));
        if (begun.hookFailure().isPresent()) {
          failedHook(pod, object, container, begun, sandbox.address());
        } else {
          signalSender.then(() -> began(pod, container, begun));
        }
      } catch (ContainerWork.StartFailure failed) {
        found.ifPresent(id -> signalSender.then(() -> findAgain(pod, sandboxId, name, id)));
        signalSender.then(() -> startFailed(pod, name, attempt, failed));
      } catch (RuntimeException | Error broken) {
        // Otherwise the state machine would wait for it forever, even when the pod is deleted.
        var failed = new ContainerWork.StartFailure("CreateContainerError", broken.toString());
        signalSender.then(() -> startFailed(pod, name, attempt, failed));
      }
    });
  }

  private void startFailed(RuntimePod pod, String name, int attempt, ContainerWork.StartFailure failed) {
    pod.starting = Optional.empty();
    failed.instance().ifPresent(_ -> pod.attempts.put(name, attempt));
    signalSender.handle(pod, new Signal.StartFailed(name, failed.reason(), failed.text(), failed.instance()));
  }

  /** Stops it like any other container, as kubelet does: with its preStop hook and its grace period. Blocks. */
  private void failedHook(RuntimePod pod, ObjectNode object, ContainerSpec container, ContainerWork.Started begun,
      String address) throws InterruptedException {
    var grace = PodSpec.of(object).grace();
    if (pod.stopping.add(begun.id())) {
      containers.halt(object, container.json(), begun.id(), address, grace, stops.warning(pod, container));
    } else {
      containers.end(begun.id(), grace);
    }
    var failed = new Signal.PostStartFailed(container.name(), begun.hookFailure().orElseThrow(), begun.instance(),
        containers.collect(object, container.json(), begun.id()));
    signalSender.then(() -> {
      pod.starting = Optional.empty();
      pod.stopping.remove(begun.id());
      signalSender.handle(pod, failed);
    });
  }

  /** It runs, but the runtime could not be asked about it. The next attempt must not start a second one. */
  private static void findAgain(RuntimePod pod, String sandboxId, String name, String id) {
    if (pod.sandboxId.equals(sandboxId)) {
      pod.found.put(name, id);
    }
  }

  private void starts(RuntimePod pod, ContainerSpec container, String id, int attempt) {
    pod.starting = Optional.of(new RuntimePod.Starting(container, id, Instant.MAX));
    pod.attempts.put(container.name(), attempt);
    if (container.json().path("lifecycle").has("postStart")) {
      signalSender.handle(pod, new Signal.PostStartBegan(container.name()));
    }
    stops.follow(pod);
  }

  /** The pod may be terminating now, or have less time for it. */
  void changed(RuntimePod pod) {
    signalSender.later(Duration.ZERO, () -> stops.follow(pod)); // after the state machine has seen the change
  }

  /** The container is registered before the signal, because the state machine may stop it at once. */
  private void began(RuntimePod pod, ContainerSpec container, ContainerWork.Started begun) {
    if (pod.isGone) {
      return; // The task that removes the pod comes after it.
    }
    pod.starting = Optional.empty();
    runs(pod, container, begun.id(), begun.startedAt());
    signalSender.handle(pod, new Signal.Started(container.name(), begun.instance()));
    reportImage(pod, container.name(), begun.id());
    var object = pod.pod();
    signalSender.later(FIRST_LOOK,
        () -> threads.execute(() -> PodTasks.run(() -> look(pod, object, container, begun.id()))));
  }

  private void runs(RuntimePod pod, ContainerSpec container, String id, Instant since) {
    pod.running.put(container.name(), id);
    prober.begin(pod.pod(), container, id, pod.run().address(), since, signal -> signalSender.post(pod, signal),
        (reason, message) -> signalSender.warn(pod, container, reason, message));
  }

  void halt(RuntimePod pod, ContainerSpec container, Duration grace) {
    var id = pod.running.get(container.name());
    if (id == null) {
      return; // It has ended, and the signal for that is on its way.
    }
    var object = pod.pod();
    var stop = stops.stop(pod, container, id, grace);
    stops.follow(pod);
    threads.execute(() -> PodTasks.run(() -> {
      stop.run();
      look(pod, object, container, id);
    }));
  }

  /** Finds out whether a container has ended, and how. */
  private void look(RuntimePod pod, ObjectNode object, ContainerSpec container, String id) {
    try {
      containers.ended(object, container.json(), id).ifPresent(
          end -> signalSender.then(() -> ended(pod, container.name(), id, end)));
    } catch (CriFailure unknown) {
      // The next look at the runtime asks again.
    }
  }

  private void ended(RuntimePod pod, String name, String id, End end) {
    if (pod.running.remove(name, id)) {
      pod.stopping.remove(id);
      pod.preStops.remove(id);
      prober.end(id);
      signalSender.handle(pod, new Signal.Exited(name, end));
      threads.execute(() -> PodTasks.run(() -> containers.remove(id)));
    }
  }

  /** Compares with what the runtime has now: missing containers may have ended. */
  void observe(RuntimePod pod, Inventory inventory) {
    stops.follow(pod); // No container is asked to stop while all others are still starting, or stopping already.
    var object = pod.pod();
    for (var running : Map.copyOf(pod.running).entrySet()) {
      if (!inventory.runs(running.getValue())) {
        spec(pod, running.getKey()).ifPresent(
            container -> threads.execute(() -> PodTasks.run(() -> look(pod, object, container, running.getValue()))));
      }
    }
  }

  private static Optional<ContainerSpec> spec(RuntimePod pod, String name) {
    return pod.run().containers().stream().filter(each -> each.name().equals(name)).map(ContainerRun::spec)
        .findFirst();
  }

  /** The API has the pod no more: stops its containers, and returns the task that waits for their end. */
  PodTasks.Work forget(RuntimePod pod) {
    return stops.stopAll(pod);
  }
}
