package dev.keelson.orchestrator.scheduler;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.scheduler.explain.Explainer;
import dev.keelson.orchestrator.scheduler.explain.Explanation;
import dev.keelson.orchestrator.scheduler.explain.Explanation.State;
import dev.keelson.orchestrator.scheduler.plugin.Profile;
import dev.keelson.orchestrator.scheduler.plugin.device.DynamicResources;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterState;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.read.NodeReader;
import dev.keelson.orchestrator.scheduler.snapshot.read.PodReader;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.status.Remedy;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSchedulingGate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Explains pods that have no node, one at a time, whether or not this process leads. It shares the informers of the
 * scheduler and the controllers where they run, and otherwise starts them for as long as requests arrive. Thread-safe:
 * each request runs on its caller's thread, under one lock.
 */
public final class LiveExplainer implements AutoCloseable {
  private final InformerPool pool;
  private final SchedulerConfiguration configuration;
  /** Guards the fields below. */
  private final ReentrantLock lock = new ReentrantLock(true);
  private @Nullable Informers informers;
  private long requests;

  public LiveExplainer(InformerPool pool, SchedulerConfiguration configuration) {
    this.pool = pool;
    this.configuration = configuration;
  }

  /**
   * Explains why a pod has no node. Blocks.
   *
   * @param seesCluster whether the user may list nodes and the pods of all namespaces
   * @throws Refusal 429 if too many requests wait, 503 if the cluster's state cannot be read in time
   */
  public Explanation explain(Pod object, boolean seesCluster) throws InterruptedException {
    var pod = PodReader.read(object);
    var podTarget = new Remedy.Target("Pod", pod.id().namespace(), pod.id().name());
    var gates = object.spec().schedulingGates().stream().map(PodSchedulingGate::name).toList();
    if (!gates.isEmpty()) {
      return Explanation.of(State.BLOCKED, "Scheduling gates hold this pod back",
          List.of("The scheduler ignores a pod until all of its gates are removed: " + String.join(", ", gates) + "."),
          List.of(Remedy.of("Check the controller that should remove them, or remove spec.schedulingGates.",
              podTarget)));
    }
    var scheduler = StateUpdater.schedulerName(object);
    var profile = configuration.profiles().get(scheduler);
    if (profile == null) {
      return Explanation.of(State.BLOCKED, "This pod is waiting for the scheduler \"" + scheduler + "\"",
          List.of("The built-in scheduler handles only " + String.join(", ", configuration.profiles().keySet()) + "."),
          List.of(Remedy.of("Check that this scheduler is running, or remove spec.schedulerName.", podTarget)));
    }
    return explainLocked(pod, profile, seesCluster);
  }

  private Explanation explainLocked(PodInfo pod, Profile profile, boolean seesCluster) throws InterruptedException {
    if (lock.getQueueLength() >= Limits.EXPLANATIONS_WAITING_MAX
        || !lock.tryLock(Limits.EXPLANATION_TIMEOUT.toMillis(), MILLISECONDS)) {
      throw Refusals.tooManyRequests("too many pods are being explained; try again later", 1);
    }
    try {
      var snapshot = snapshot(pod);
      return seesCluster ? Explainer.inFull(pod, snapshot, profile) : Explainer.restricted(pod, snapshot, profile);
    } finally {
      long request = ++requests;
      lock.unlock();
      Workers.SYSTEM.named("explainer linger").once(Limits.EXPLANATION_LINGER, () -> closeIfIdle(request));
    }
  }

  private Snapshot snapshot(PodInfo explained) throws InterruptedException {
    var open = informers == null ? pool.open() : informers;
    informers = open;
    var nodes = open.of(Node.TYPE);
    var pods = open.of(Pod.TYPE);
    // An explanation should not depend on the load of this server, so the device search gets no timeout.
    var devices = new CachedDevices(open, InstantSource.fixed(Instant.EPOCH));
    var cluster = new CachedCluster(open, new CachedVolumes(open), devices);
    if (DynamicResources.appliesTo(explained)) {
      CachedDevices.TYPES.forEach(open::of);
    }
    try {
      open.synced().get(Limits.EXPLANATION_TIMEOUT.toMillis(), MILLISECONDS);
    } catch (ExecutionException | TimeoutException _) {
      throw Refusals.unavailable("the server has not read all nodes and pods yet; try again later");
    }
    var state = new ClusterState();
    nodes.all().forEach(node -> state.put(NodeReader.read(node)));
    pods.all().stream().filter(pod -> !PodPhases.isTerminal(pod)).map(PodReader::read)
        .filter(pod -> !pod.uid().equals(explained.uid())).forEach(pod -> {
          if (!pod.placement().node().isEmpty()) {
            state.put(pod);
          } else if (!pod.placement().nominatedNode().isEmpty() && !pod.placement().deleting()) {
            state.nominate(pod, pod.placement().nominatedNode());
          }
        });
    return state.snapshot(cluster);
  }

  private void closeIfIdle(long request) {
    lock.lock();
    try {
      if (request == requests) {
        close();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Releases the informers. */
  @Override
  public void close() {
    lock.lock();
    try {
      if (informers != null) {
        informers.close();
        informers = null;
      }
    } finally {
      lock.unlock();
    }
  }
}
