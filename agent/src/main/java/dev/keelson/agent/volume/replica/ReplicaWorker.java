package dev.keelson.agent.volume.replica;

import dev.keelson.base.Causes;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.replication.Action;
import dev.keelson.orchestrator.replication.Circumstance;
import dev.keelson.orchestrator.replication.DrbdState;
import dev.keelson.orchestrator.replication.LocalCopy;
import dev.keelson.orchestrator.replication.ReplicaPlan;
import dev.keelson.orchestrator.replication.Step;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node's copy of one volume in the state that its record calls for. Its worker "replica" owns all state. */
final class ReplicaWorker {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaWorker.class);
  /** While a volume waits for pods, nodes or its peer. Otherwise only events wake the worker. */
  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(5);
  private static final Backoff RETRIES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1));

  private final ReplicaObserver observer;
  private final ReplicaHost host;
  private final String name;
  private final Time time;
  private final Worker worker;
  private final ActionRunner runner;
  private final BooleanSupplier isShuttingDown;
  /** The last version that was read or written. It stays when the volume is deleted. */
  private PersistentVolume volume = PersistentVolume.ABSENT;
  private Replicas replicas = Replicas.NONE;
  private boolean isStale = true;
  private long reportedNanos;
  private String lastFailure = "";
  private volatile Summary summary = new Summary("", 0, false);

  /**
   * What other threads may know of this node's copy.
   *
   * @param state empty if the record lists no copy here
   */
  record Summary(String state, long behindBytes, boolean isDevicePrimary) {}

  ReplicaWorker(ReplicaObserver observer, BooleanSupplier isShuttingDown, Workers workers) {
    this.observer = observer;
    this.host = observer.host();
    this.name = observer.home().volume();
    this.time = workers.clock();
    this.isShuttingDown = isShuttingDown;
    this.worker = workers.named("replica").backoff(RETRIES).atMostEvery(Duration.ofMillis(20)).onFailure(this::report)
        .cleanUp(() -> observer.ports().release(name)).build(this::run);
    var actions = new ReplicaActions(host, observer.home(), observer.device(), () -> PersistentVolumes.claim(volume));
    this.runner = new ActionRunner(name, actions::run, worker, time);
  }

  Worker worker() {
    return worker;
  }

  Summary summary() {
    return summary;
  }

  /** Takes a version from the informer, which may be older than the worker's own last write. For any thread. */
  void volumeChanged(PersistentVolume seen, boolean isDeleted) {
    worker.post(() -> {
      if (isDeleted || !seen.metadata().resourceVersion().equals(volume.metadata().resourceVersion())) {
        volume = isDeleted ? seen : volume;
        isStale = true;
        worker.wake();
      }
    });
  }

  private Next run() throws IOException, InterruptedException {
    var next = advance();
    lastFailure = "";
    return next;
  }

  private Next advance() throws IOException, InterruptedException {
    if (isStale) {
      var stored = host.volume(name);
      volume = stored.orElse(volume);
      replicas = stored.flatMap(Replicas::of).orElse(Replicas.NONE);
      isStale = false;
    }
    var seen = observer.observe(replicas);
    var plan = new ReplicaPlan(host.nodeName(), replicas, seen.copy(), circumstances(), host.now());
    var step = plan.next();
    observer.home().homes().gate().setServed(name,
        plan.isServing() && step.action() != Action.UNMOUNT && runner.running().filter(this::changesMount).isEmpty());
    summary = summarize(seen.copy());
    if (!step.isIdle() && runner.isDue(step.action())) {
      if (step.write().isEmpty() || write(step.write().get())) {
        runner.run(step.action(), plan);
      }
      return Next.now();
    }
    return publish(seen, step) ? pause(plan, step) : Next.now();
  }

  private Summary summarize(LocalCopy local) {
    var entry = replicas.copyOn(host.nodeName());
    return new Summary(entry.map(copy -> replicas.state(copy, volume)).orElse(""),
        entry.map(copy -> copy.status().behindBytes()).orElse(0L),
        local.device().filter(device -> device.state().isPrimary()).isPresent());
  }

  private boolean changesMount(Action action) {
    return action == Action.MOUNT || action == Action.UNMOUNT;
  }

  private Set<Circumstance> circumstances() throws IOException {
    var found = observer.circumstances(volume, replicas, isShuttingDown.getAsBoolean());
    found.addAll(runner.circumstances(replicas.size()));
    return found;
  }

  /** Returns false if the record has changed. After an exception, the write may or may not take effect. */
  private boolean write(Replicas next) {
    isStale = true;
    try {
      volume = host.update(next.annotate(volume));
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.CONFLICT || refusal.reason() == Reason.NOT_FOUND) {
        return false;
      }
      throw refusal;
    }
    replicas = Replicas.of(volume).orElseThrow();
    isStale = false;
    return true;
  }

  /** Writes the copy's status if it has changed; returns false after a conflict. */
  private boolean publish(ReplicaObserver.Observation seen, Step step) {
    var entry = replicas.copyOn(host.nodeName()).orElse(null);
    if (entry == null) {
      return true;
    }
    var before = entry.status();
    boolean isPartial = !replicas.isBlank() && seen.copy().device()
        .map(device -> device.state().disk() == DrbdState.Disk.INCONSISTENT).orElse(before.partial());
    var status = new Replica.Status(isPartial, seen.behindBytes(),
        step.problem().isEmpty() ? runner.problem() : step.problem());
    boolean onlyProgressed = status.partial() == before.partial() && status.problem().equals(before.problem());
    if (status.equals(before)
        || (onlyProgressed && time.monotonicNanos() - reportedNanos < PROGRESS_PERIOD.toNanos())) {
      return true;
    }
    reportedNanos = time.monotonicNanos();
    return write(replicas.with(entry.with(status)));
  }

  private Next pause(ReplicaPlan plan, Step step) {
    if (!replicas.involves(host.nodeName()) && plan.local().device().isEmpty()) {
      return step.isIdle() && runner.running().isEmpty() ? Next.done() : Next.after(POLL);
    }
    boolean isSettled = step.isIdle() && replicas.isRedundant() && replicas.roles().wantedBy().isEmpty()
        && replicas.move().equals(Replicas.Move.NONE)
        && replicas.copies().stream().allMatch(copy -> copy.status().equals(Replica.Status.SOUND))
        && plan.local().device().filter(device -> device.state().isInSync()).isPresent();
    return isSettled ? Next.idle() : Next.after(POLL);
  }

  private void report(Exception failed) {
    var cause = Causes.of(failed);
    if (!cause.equals(lastFailure)) {
      LOG.warn("Failed to handle replicated volume {}; will retry: {}", name, cause);
    }
    lastFailure = cause;
  }
}
