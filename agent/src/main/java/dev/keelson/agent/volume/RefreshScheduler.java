package dev.keelson.agent.volume;

import dev.keelson.agent.pod.resize.PodSize;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the files of a pod's volumes must be checked again: immediately when a relevant part of the pod has
 * changed, otherwise about every minute, because ConfigMaps, Secrets and tokens change independently. Thread-safe; the
 * worker "volumes" runs the periodic round.
 */
final class RefreshScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RefreshScheduler.class);

  /** Kubelet's sync period. */
  private static final Duration PERIOD = Duration.ofMinutes(1);

  private final Consumer<Pod> update;
  private final Runnable round;
  private final Worker worker;

  /** The newest known version of each pod, by uid. */
  private final Map<String, Pod> pods = new ConcurrentHashMap<>();

  /** Once started, calls {@code round} every minute. Calls {@code update} for each pod that has changed. */
  RefreshScheduler(Consumer<Pod> update, Runnable round, Workers workers) {
    this.update = update;
    this.round = round;
    this.worker = workers.named("volumes").firstAfter(PERIOD).build(this::runRound);
  }

  void start() {
    worker.start();
  }

  /** Records the version of the pod whose files are being written, so that a mere status update causes no rewrite. */
  void track(String uid, Pod pod) {
    pods.put(uid, pod);
  }

  void podChanged(String uid, Pod pod) {
    var before = Optional.ofNullable(pods.put(uid, pod));
    if (!before.map(RefreshScheduler::content).equals(Optional.of(content(pod)))) {
      update.accept(pod);
    }
  }

  /** Returns the mutable fields that volumes depend on. Most changes of a pod are only status updates. */
  private static List<Object> content(Pod pod) {
    return List.of(pod.metadata().labels(), pod.metadata().annotations(), PodSize.of(pod));
  }

  void forget(String uid) {
    pods.remove(uid);
  }

  Collection<Pod> pods() {
    return pods.values();
  }

  private Next runRound() {
    try {
      round.run();
    } catch (RuntimeException | Error failed) {
      LOG.error("Failed to update volumes; will retry in a minute", failed);
    }
    return Next.after(PERIOD);
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
