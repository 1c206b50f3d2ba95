package dev.keelson.agent.runtime;

import dev.keelson.agent.device.plugin.DeviceHealth;
import dev.keelson.agent.metrics.Timer;
import dev.keelson.agent.pod.Action;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.lifecycle.PodRuntime;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.agent.pod.resize.ResizePlan;
import dev.keelson.agent.pod.resize.ResizeResult;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.runtime.SandboxState.Absent;
import dev.keelson.agent.runtime.SandboxState.Present;
import dev.keelson.agent.runtime.config.PluginEdits;
import dev.keelson.agent.runtime.container.ContainerOperations;
import dev.keelson.agent.runtime.container.Inventory;
import dev.keelson.agent.runtime.container.PodDependencies;
import dev.keelson.agent.runtime.container.ResizeOperations;
import dev.keelson.agent.runtime.container.RuntimeSettings;
import dev.keelson.agent.runtime.container.SandboxOperations;
import dev.keelson.agent.runtime.image.ImagePuller;
import dev.keelson.agent.runtime.image.PullCredentials;
import dev.keelson.agent.runtime.image.Pulls;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Runs pods in a container runtime. The worker "pod lifecycle" owns it; blocking calls run on {@link PodThreads}. */
final class CriRuntime implements PodRuntime<RuntimePod> {
  private final PodDependencies podDependencies;
  private final RuntimeSettings settings;
  private final PodThreads threads;
  private final SignalSender signalSender;
  private final SandboxActions sandboxes;
  private final ContainerActions containers;
  private final ResizeActions resizes;
  private final ImagePuller images;
  private final PinnedReferences references;
  private final AdmittedPods admittedPods;

  /** The runtime's sandboxes and containers when the agent started. */
  private final Inventory startupInventory;

  /** The uids of the pods in {@link #startupInventory} that have not been tracked yet. Each is adopted only once. */
  private final Set<String> unadopted = new HashSet<>();

  /** The tasks of pods that are being removed, by uid. A static pod may come back with the same uid at once. */
  private final Map<String, PodTasks> removalTasks = new HashMap<>();

  CriRuntime(PodDependencies podDependencies, RuntimeSettings settings, Inventory startupInventory,
      AdmittedPods admittedPods, PodThreads threads, SignalSender signalSender, InstantSource clock) {
    this.admittedPods = admittedPods;
    this.podDependencies = podDependencies;
    this.settings = settings;
    this.startupInventory = startupInventory;
    startupInventory.sandboxes().forEach(each -> unadopted.add(Inventory.podUid(each)));
    startupInventory.containerById().values().stream().filter(each -> startupInventory.isRunning(each.getId()))
        .forEach(each -> PluginEdits.recover(each, podDependencies.pluginDevices()));
    this.threads = threads;
    this.signalSender = signalSender;
    this.sandboxes =
        new SandboxActions(new SandboxOperations(podDependencies, settings, clock), admittedPods, signalSender,
            threads);
    this.references = new PinnedReferences(podDependencies.objects(), signalSender, threads);
    this.containers = new ContainerActions(
        new ContainerOperations(podDependencies, settings, clock), podDependencies.prober(), startupInventory,
        signalSender, threads);
    this.resizes = new ResizeActions(new ResizeOperations(podDependencies, settings), signalSender);
    this.images = new ImagePuller(podDependencies.cri(), new Pulls(podDependencies.cri(),
        new PullCredentials(podDependencies.objects()), settings.pullRecords(), settings.verifiesPulls()), clock);
  }

  @Override
  public Optional<RuntimePod> track(Pod object, PodRun run) {
    var uid = object.uid();
    var tasks = removalTasks.getOrDefault(uid, new PodTasks(threads, podDependencies.metrics()));
    if (!unadopted.remove(uid)) {
      var pod = new RuntimePod(object, run, tasks, new Absent(), 0);
      pod.firstStart = Optional.of(podDependencies.metrics().podStart());
      return Optional.of(pod);
    }
    var sandbox = startupInventory.sandbox(uid)
        .<SandboxState>map(found -> new Present(found.getId(), startupInventory.running(found.getId())))
        .orElseGet(Absent::new);
    var pod = new RuntimePod(object, run, tasks, sandbox, startupInventory.attempts(uid));
    pod.volumeImages.addAll(ImagePuller.mountedImages(uid, startupInventory.containerById().values()));
    return Optional.of(pod);
  }

  @Override
  public List<String> hostAddresses(RuntimePod pod) {
    return settings.nodeAddresses();
  }

  @Override
  public void addWaitingReason(RuntimePod pod, PodStatus status) {
    pod.fencingFailure.ifPresent(failure -> Containers.statuses(status).stream()
        .filter(container -> container.state().hasWaiting())
        .forEach(container ->
            container.editState().editWaiting().setReason(failure.reason()).setMessage(failure.text())));
  }

  @Override
  public void addDeviceHealth(RuntimePod pod, PodStatus status, PodStatus reported) {
    if (pod.run().hasEnded()) {
      DeviceHealth.keep(status, reported);
    } else {
      new DeviceHealth(podDependencies.pluginDevices()).addTo(status, pod.uid());
    }
  }

  /** Adopts the containers that the pod's status shows as running. The next relist checks whether they still are. */
  @Override
  public void adopt(RuntimePod pod) {
    if (pod.run().hasEnded()) {
      return;
    }
    admittedPods.addAdopted(pod);
    references.pin(pod, Duration.ZERO);
    if (!pod.run().isSandboxed()) {
      return;
    }
    // Even if the sandbox is gone, as after a power cut, because the state machine waits for each exit.
    for (var container : pod.run().containers()) {
      if (container.isAlive()) {
        container.instance().ifPresent(instance -> containers.adopt(pod, container, instance));
      }
    }
    if (pod.sandboxId().isEmpty()) {
      signalSender.defer(pod, new Signal.SandboxLost());
      return;
    }
    sandboxes.adoptSandbox(pod);
    resizes.verify(pod);
    podUpdated(pod);
  }

  @Override
  public void podStarted(RuntimePod pod) {
    pod.firstStart.ifPresent(Timer.Span::close);
    pod.firstStart = Optional.empty();
  }

  @Override
  public void podUpdated(RuntimePod pod) {
    var object = pod.pod();
    threads.start(() -> podDependencies.volumes().refresh(object));
    containers.podUpdated(pod);
  }

  @Override
  public Optional<PendingResize> admitResize(RuntimePod pod, Pod resized) {
    return admittedPods.resize(pod, resized);
  }

  @Override
  public void resize(RuntimePod pod, ResizePlan plan, Consumer<ResizeResult> done) {
    resizes.resize(pod, plan, done);
  }

  @Override
  public void act(RuntimePod pod, Action action) {
    switch (action) {
      case Action.CreateSandbox _ -> {
        sandboxes.prepare(pod);
        references.pin(pod, PinnedReferences.AFTER_START);
      }
      case Action.PullImage(var container) -> pullImage(pod, container);
      case Action.StartContainer(var container, int attempt) -> {
        resizes.beforeStart(pod);
        containers.startContainer(pod, container, attempt);
      }
      case Action.StopContainer(var container, var grace) -> containers.stopContainer(pod, container, grace);
      case Action.KillContainer(var container) -> containers.kill(pod, container);
      case Action.RemoveSandbox _ -> {
        sandboxes.cleanUp(pod);
        references.release(pod);
      }
      case Action.RecordEvent event -> signalSender.record(pod, event);
    }
  }

  private void pullImage(RuntimePod pod, ContainerSpec container) {
    var object = pod.pod();
    threads.start(() -> {
      pod.pulls.acquire();
      try {
        images.fetch(object, container, pod.volumeImages, signal -> signalSender.post(pod, signal),
            (reason, message) -> signalSender.postTask(pod,
                () -> signalSender.record(pod, new Action.RecordEvent(false, reason, message, ""))));
      } catch (RuntimeException | StackOverflowError broken) {
        // Otherwise the state machine would wait for the image forever.
        signalSender.post(pod, new Signal.PullFailed(container.name(), "ErrImagePull", broken.toString()));
      } finally {
        pod.pulls.release();
      }
    });
  }

  @Override
  public void syncFailed(Pod pod, RuntimeException cause) {
    signalSender.warn(pod, "FailedSync", "Error syncing pod: " + cause);
  }

  /** Checks the pod's sandbox and containers if they may have stopped. */
  void checkStopped(RuntimePod pod, Relist.Stopped stopped, List<String> formerNetworks) {
    containers.checkExits(pod, stopped.container());
    sandboxes.recreateIfIn(pod, formerNetworks);
    sandboxes.checkStopped(pod, stopped.sandbox());
  }

  /** The pod may have been force-deleted, so its containers may still be running. */
  @Override
  public void podDeleted(RuntimePod pod) {
    pod.markDeleted();
    podDependencies.prober().forget(pod.pod());
    references.release(pod);
    sandboxes.removeDeletedPod(pod, containers.stopDeletedPod(pod));
    removalTasks.values().removeIf(PodTasks::isIdle);
    removalTasks.put(pod.uid(), pod.tasks);
  }
}
