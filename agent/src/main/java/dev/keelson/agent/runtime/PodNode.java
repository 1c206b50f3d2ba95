package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.lifecycle.Loop;
import dev.keelson.agent.pod.lifecycle.PodLifecycle;
import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.agent.pod.lifecycle.Timers;
import dev.keelson.agent.runtime.container.Inventory;
import dev.keelson.agent.runtime.container.PodDependencies;
import dev.keelson.agent.runtime.container.RuntimeSettings;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the pods that the API assigns to a node in its container runtime. The {@link Loop} owns the pods, and the worker
 * "runtime events" lists their containers. The public methods are for other threads.
 */
public final class PodNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PodNode.class);

  /** The same as kubelet's relist period. */
  private static final Duration RELIST_PERIOD = Duration.ofSeconds(1);

  private final ExecutorService executor = Threads.executor("pods");
  private final Worker watcher = Workers.SYSTEM.named("runtime events").firstAfter(RELIST_PERIOD)
      .retryAfter(RELIST_PERIOD)
      .onFailure(failed -> LOG.error("Failed to list the containers of the runtime", failed)).build(() -> {
        relistOnce();
        return Next.after(RELIST_PERIOD);
      });
  private final PodDependencies podDependencies;
  private final PodThreads threads;
  private final OrphanCleanup leftovers;
  private final Relist relist;
  private final Loop loop;
  private final PodLifecycle<RuntimePod> lifecycle;
  private final CriRuntime runtime;
  /** Only the loop uses this field. */
  private List<String> formerNetworks = List.of();

  private PodNode(PodDependencies podDependencies, RuntimeSettings settings, Inventory before,
      Dependencies dependencies) {
    this.podDependencies = podDependencies;
    var clock = dependencies.clock();
    this.threads = new PodThreads(executor, dependencies.fault());
    this.leftovers = new OrphanCleanup(podDependencies, settings, before, threads, clock);
    this.relist = new Relist(podDependencies.cri(), clock);
    var timers = new Timers(clock.instant());
    this.loop = new Loop(timers, clock, dependencies.fault());
    var created = new CompletableFuture<CriRuntime>();
    this.lifecycle = new PodLifecycle<>(timers, signals -> {
      var signalSender = new SignalSender(loop, timers, signals, dependencies.events(), clock);
      var admitted = new AdmittedPods(dependencies.gate(), signalSender);
      created.complete(new CriRuntime(podDependencies, settings, before, admitted, threads, signalSender, clock));
      return created.join();
    }, dependencies.reports());
    this.runtime = created.join();
  }

  /**
   * Everything that a node's pods are connected to.
   *
   * @param reports writes statuses to the API
   * @param fault is called after an error that stops the node
   */
  public record Dependencies(
      BiConsumer<ObjectKey, Report> reports, EventRecorder events, PodAdmission gate, InstantSource clock,
      Consumer<Throwable> fault) {}

  /** Starts the loop, which will adopt the containers that are already running. */
  public static PodNode start(PodDependencies podDependencies, RuntimeSettings settings, Dependencies dependencies)
      throws CriFailure {
    var node = new PodNode(podDependencies, settings, Inventory.read(podDependencies.cri()), dependencies);
    node.loop.begin(node.lifecycle::flush);
    node.watcher.start();
    return node;
  }

  /** Called by an informer. */
  public void podChanged(Optional<Pod> before, Optional<Pod> after) {
    loop.post(() -> lifecycle.podChanged(before, after));
  }

  /** Call when the informer has synced: cleans up after deleted pods, and begins to admit resizes. */
  public void markSynced() {
    loop.post(() -> {
      lifecycle.markSynced();
      var known = lifecycle.pods().stream().map(RuntimePod::uid).toList();
      var adopted = lifecycle.pods().stream().flatMap(pod -> pod.running().stream())
          .map(RuntimeContainer.Running::id).toList();
      threads.start(() -> leftovers.remove(known, adopted));
    });
  }

  /** Gives a new sandbox to each pod with an address in these networks, which the node no longer has. */
  public void leaveNetworks(List<String> networks) {
    loop.post(() -> formerNetworks = List.copyOf(networks));
  }

  /** Reports the health of the pods' devices again. */
  public void devicesChanged() {
    loop.post(() -> lifecycle.pods().stream().filter(pod -> !podDependencies.pluginDevices().of(pod.uid()).isEmpty())
        .toList().forEach(pod -> lifecycle.handle(pod, new Signal.Tick())));
  }

  /** Returns the pods that have not terminated, without their current status. Blocks. */
  public List<Pod> activePods() {
    return callOnLoop(pods -> pods.pods().stream().filter(pod -> !pod.run().hasEnded()).map(RuntimePod::pod).toList());
  }

  /** Returns the ids of a pod's running containers, by their names. Blocks. */
  public Map<String, String> runningContainers(String uid) {
    return callOnLoop(pods -> pods.pods().stream().filter(pod -> pod.uid().equals(uid))
        .flatMap(pod -> pod.running().stream())
        .collect(Collectors.toMap(running -> running.spec().name(), RuntimeContainer.Running::id)));
  }

  /** Evicts a pod. It gets its own grace period, but at most {@code graceMax}. */
  public void evict(String uid, String reason, String message, Duration graceMax) {
    loop.post(() -> lifecycle.pods().stream().filter(pod -> pod.uid().equals(uid)).findFirst()
        .ifPresent(pod -> lifecycle.handle(pod, new Signal.PodRejected(reason, message, graceMax))));
  }

  /** Returns when the loop has run a task, or the calling thread is interrupted. */
  public void awaitLoop() {
    try {
      loop.awaitProgress();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs a function on the loop, and waits for its result. */
  <T> T callOnLoop(Function<PodLifecycle<RuntimePod>, T> query) {
    return CompletableFuture.supplyAsync(() -> query.apply(lifecycle), loop::post).join();
  }

  /** Containers terminate without notification, so they are checked regularly. */
  private void relistOnce() {
    try {
      if (callOnLoop(pods -> pods.pods().isEmpty())) {
        podDependencies.metrics().relistSkipped();
        return;
      }
      var now = stopped();
      loop.post(() -> lifecycle.pods().forEach(
          pod -> lifecycle.runIsolated(pod.pod(), () -> runtime.checkStopped(pod, now, formerNetworks))));
    } catch (CriFailure absent) {
      LOG.debug("Failed to list the containers of the runtime: {}", absent.text());
    }
  }

  private Relist.Stopped stopped() throws CriFailure {
    try (var _ = podDependencies.metrics().relist()) {
      return relist.next();
    }
  }

  /** Stops managing the pods. Their containers keep running. */
  @Override
  public void close() {
    watcher.cancel();
    loop.close(); // First, because it submits work to the executor.
    executor.shutdownNow();
  }
}
