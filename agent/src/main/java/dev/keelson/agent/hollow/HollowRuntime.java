package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.Action;
import dev.keelson.agent.pod.ContainerExit;
import dev.keelson.agent.pod.ImageName;
import dev.keelson.agent.pod.Instance;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.RunState;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.Termination;
import dev.keelson.agent.pod.lifecycle.PodRuntime;
import dev.keelson.agent.pod.lifecycle.Timers;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.agent.pod.resize.ResizePlan;
import dev.keelson.agent.pod.resize.ResizeResult;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PullPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Simulates containers by responding to each action with signals after a delay. Only the pod loop calls it. */
final class HollowRuntime implements PodRuntime<HollowPod> {
  /** The delay before a failed sandbox creation is retried, as in kubelet. */
  private static final Duration SANDBOX_RETRY = Duration.ofSeconds(10);

  /** The reported size of every image. */
  private static final long IMAGE_BYTES = 50_000_000;

  /** The exit code after SIGTERM: 128 + 15. */
  private static final int TERMINATED = 143;

  /** An object that was created just before the pod may appear in the watch just after it. */
  private static final Duration WATCH_LAG = Duration.ofMillis(100);
  /** A fixed delay; kubelet's back-off would save nothing here. */
  private static final Duration VOLUMES_RETRY = Duration.ofSeconds(1);

  private final Map<String, HollowNode> nodes;
  private final StoredKeys stored;
  private final Timers timers;
  private final SimulatedRun simulatedRun;
  private final RandomGenerator random;
  private final BiConsumer<HollowPod, Signal> signals;

  HollowRuntime(Map<String, HollowNode> nodes, StoredKeys stored, Timers timers, Latency latency,
      RandomGenerator random, BiConsumer<HollowPod, Signal> signals) {
    this.nodes = nodes;
    this.stored = stored;
    this.timers = timers;
    this.simulatedRun = new SimulatedRun(latency);
    this.random = random;
    this.signals = signals;
  }

  @Override
  public Optional<HollowPod> track(Pod pod, PodRun scheduleSignals) {
    var tracked = Optional.ofNullable(nodes.get(pod.spec().nodeName()))
        .map(node -> new HollowPod(node, pod, scheduleSignals));
    tracked.ifPresent(added -> added.node.add(added));
    return tracked;
  }

  @Override
  public List<String> hostAddresses(HollowPod pod) {
    return List.of(pod.node.address());
  }

  /** Continues the pod's containers as if this process had started them. */
  @Override
  public void adopt(HollowPod pod) {
    if (pod.run().isSandboxed() && !pod.run().spec().hostNetwork()) {
      pod.address = pod.run().address();
      pod.node.markAddress(pod.address);
    }
    for (var container : pod.run().containers()) {
      if (container.state() instanceof RunState.Running live) {
        pod.node.addImage(container.spec().image());
        scheduleSignals(pod, container.spec(), pod.attempts.merge(container.name(), 1, Integer::sum),
            Duration.between(live.startedAt(), timers.now()));
      }
    }
  }

  @Override
  public void podUpdated(HollowPod pod) {
    var ready = pod.hollowAnnotation("ready");
    if (!ready.equals(pod.ready) && !ready.isEmpty()) {
      pod.run().containers().stream().filter(container -> container.spec().definition().hasReadinessProbe())
          .forEach(container ->
              signalAfter(pod, Duration.ZERO, new Signal.Probed(container.name(), ready.equals("true"))));
    }
    pod.ready = ready;
  }

  @Override
  public Optional<PendingResize> admitResize(HollowPod pod, Pod resized) {
    return pod.node.admitResize(pod, resized);
  }

  @Override
  public void resize(HollowPod pod, ResizePlan plan, Consumer<ResizeResult> done) {
    timers.after(Duration.ZERO, () -> done.accept(new ResizeResult(plan.containers().keySet(), Optional.empty())));
  }

  @Override
  public void podDeleted(HollowPod pod) {
    pod.node.remove(pod);
    pod.isDeleted = true;
    releaseAddress(pod);
  }

  @Override
  public void act(HollowPod pod, Action action) {
    switch (action) {
      case Action.CreateSandbox _ -> awaitVolumes(pod, WATCH_LAG);
      case Action.PullImage(var container) -> ensureImage(pod, container);
      case Action.StartContainer(var container, int attempt) -> startContainer(pod, container, attempt);
      case Action.StopContainer(var container, var grace) -> stop(pod, container, grace);
      case Action.KillContainer(var container) -> kill(pod, container);
      case Action.RemoveSandbox _ -> {
        releaseAddress(pod);
        signalAfter(pod, Duration.ZERO, new Signal.SandboxRemoved());
      }
      case Action.RecordEvent event -> pod.node.events().recordPart(pod.pod(), event.fieldPath(),
          event.warning() ? EventType.WARNING : EventType.NORMAL, event.reason(), event.message());
    }
  }

  /** Creates the sandbox once the ConfigMaps and Secrets of the pod's volumes exist. */
  private void awaitVolumes(HollowPod pod, Duration pause) {
    if (pod.run().hasEnded() || pod.isDeleted) {
      return;
    }
    var missing = new References(pod.pod(), stored).missingInVolumes();
    if (missing.isEmpty()) {
      createSandbox(pod);
      return;
    }
    if (!pause.equals(WATCH_LAG) && !pod.missingReported) {
      pod.node.events().record(pod.pod(), EventType.WARNING, "FailedMount", missing.get());
      pod.missingReported = true;
    }
    timers.after(pause, () -> awaitVolumes(pod, VOLUMES_RETRY));
  }

  private void createSandbox(HollowPod pod) {
    if (pod.run().hasEnded() || pod.isDeleted) {
      return;
    }
    if (pod.run().spec().hostNetwork()) {
      signalAfter(pod, Duration.ZERO, new Signal.SandboxCreated(List.of(pod.node.address())));
      return;
    }
    var address = pod.node.takeAddress();
    if (address.isPresent()) {
      pod.address = address.get();
      signalAfter(pod, Duration.ZERO, new Signal.SandboxCreated(List.of(pod.address)));
    } else {
      pod.node.events().record(pod.pod(), EventType.WARNING, "FailedCreatePodSandBox",
          "Failed to create pod sandbox: no free IP address on node " + pod.node.name());
      timers.after(SANDBOX_RETRY, () -> createSandbox(pod));
    }
  }

  private void releaseAddress(HollowPod pod) {
    if (!pod.address.isEmpty()) {
      pod.node.releaseAddress(pod.address);
      pod.address = "";
    }
  }

  private void ensureImage(HollowPod pod, ContainerSpec container) {
    var name = container.name();
    var image = container.image();
    boolean present = pod.node.hasImage(image);
    var nameError = ImageName.validationError(image);
    if (nameError.isPresent()) {
      failPull(pod, name, "InvalidImageName", nameError.get());
    } else if (present && container.pullPolicy() != PullPolicy.ALWAYS) {
      signalAfter(pod, Duration.ZERO, new Signal.ImagePulled(name, Optional.empty()));
    } else if (container.pullPolicy() == PullPolicy.NEVER) {
      failPull(pod, name, "ErrImageNeverPull",
          "Container image \"" + image + "\" is not present with pull policy of Never");
    } else {
      pull(pod, name, image);
    }
  }

  private void failPull(HollowPod pod, String container, String reason, String message) {
    signalAfter(pod, Duration.ZERO, new Signal.PullFailed(container, reason, message));
  }

  private void pull(HollowPod pod, String container, String image) {
    var took = simulatedRun.latency().pull();
    signalAfter(pod, Duration.ZERO, new Signal.PullStarted(container));
    var failure = MissingImage.pullError(ImageName.of(image))
        .or(() -> failsRandomly() ? Optional.of("simulated failure") : Optional.empty());
    if (failure.isEmpty()) {
      pod.node.addImage(image);
    }
    signalAfter(pod, took, failure.<Signal>map(message -> new Signal.PullFailed(container, "ErrImagePull", message))
        .orElseGet(() -> new Signal.ImagePulled(container, Optional.of(new Signal.Pull(took, IMAGE_BYTES)))));
  }

  private boolean failsRandomly() {
    return simulatedRun.latency().failureRate() > 0 && random.nextDouble() < simulatedRun.latency().failureRate();
  }

  private void startContainer(HollowPod pod, ContainerSpec container, int attempt) {
    var name = container.name();
    if (failsRandomly()) {
      signalAfter(pod, simulatedRun.latency().start(),
          new Signal.StartFailed(name, "CreateContainerError", "simulated failure"));
      return;
    }
    var missing = new References(pod.pod(), stored).missingInVariables(container.definition());
    if (missing.isPresent()) {
      signalAfter(pod, Duration.ZERO, new Signal.StartFailed(name, "CreateContainerConfigError", missing.get()));
      return;
    }
    int number = pod.attempts.merge(name, 1, Integer::sum);
    var image = ImageName.of(container.image());
    var instance = new Instance("hollow://" + Sha256.hex(pod.run().spec().uid() + "/" + name + "/" + attempt),
        image.toString(), image.repository() + "@sha256:" + Sha256.hex(image.toString()));
    timers.after(simulatedRun.latency().start(), () -> {
      signals.accept(pod, new Signal.Started(name, instance));
      scheduleSignals(pod, container, number, Duration.ZERO);
    });
  }

  private void scheduleSignals(HollowPod pod, ContainerSpec container, int number, Duration age) {
    var name = container.name();
    var script = simulatedRun.predictExit(pod, container);
    script.time().ifPresent(time -> {
      var left = time.minus(age);
      signalIfSameRun(pod, name, number, left.isNegative() ? Duration.ZERO : left,
          new Signal.Exited(name, ContainerExit.of(script.exitCode())));
    });
    if (container.definition().hasStartupProbe()) {
      simulatedRun.timeUntilSuccess(pod, container.definition().startupProbe()).ifPresent(
          time -> signalIfSameRun(pod, name, number, time, new Signal.StartupProbePassed(name)));
    }
    if (container.definition().hasReadinessProbe() && !pod.ready.isEmpty()) {
      signalIfSameRun(pod, name, number, Duration.ZERO, new Signal.Probed(name, pod.ready.equals("true")));
    } else if (container.definition().hasReadinessProbe()) {
      simulatedRun.timeUntilSuccess(pod, container.definition().readinessProbe()).ifPresent(
          time -> signalIfSameRun(pod, name, number, time, new Signal.Probed(name, true)));
    }
  }

  private void stop(HollowPod pod, ContainerSpec container, Duration grace) {
    var name = container.name();
    var time = simulatedRun.stopTime(pod);
    boolean killed = time.compareTo(grace) > 0;
    signalIfSameRun(pod, name, pod.attempts.getOrDefault(name, 0), killed ? grace : time,
        new Signal.Exited(name, ContainerExit.of(killed ? Termination.KILLED : TERMINATED)));
  }

  private void kill(HollowPod pod, ContainerSpec container) {
    var name = container.name();
    signalIfSameRun(pod, name, pod.attempts.getOrDefault(name, 0), Duration.ZERO,
        new Signal.Exited(name, ContainerExit.of(Termination.KILLED)));
  }

  private void signalAfter(HollowPod pod, Duration delay, Signal signal) {
    timers.after(delay, () -> signals.accept(pod, signal));
  }

  /** Sends a signal about one run of a container, unless it has been restarted meanwhile. */
  private void signalIfSameRun(HollowPod pod, String container, int number, Duration delay, Signal signal) {
    timers.after(delay, () -> {
      if (pod.attempts.getOrDefault(container, 0) == number) {
        signals.accept(pod, signal);
      }
    });
  }
}
