package dev.keelson.agent.volume.replica;

import dev.keelson.base.Causes;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.orchestrator.replication.Action;
import dev.keelson.orchestrator.replication.Circumstance;
import dev.keelson.orchestrator.replication.ReplicaPlan;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs one volume's actions: those that may block in the background, and a repeated one only after a pause. Only the
 * volume's worker uses an instance.
 */
final class ActionRunner {
  private static final Logger LOG = LoggerFactory.getLogger(ActionRunner.class);
  /** The cap is low, because pods may wait for the action. */
  private static final Backoff PAUSES = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(10));
  /** Single failures are normal, because the peer can change the device's state at any time. */
  private static final int FAILURES_REPORTED = 3;
  /** An older attempt says nothing about the next. One that is still being repeated counts, however slow that is. */
  private static final Duration MEMORY = Duration.ofSeconds(20);
  /** These can succeed and still be due again at once, as when the peer refuses the connection. */
  private static final Set<Action> MAY_NOT_LAST = Set.of(Action.CONNECT, Action.CONNECT_AS_OUTDATED,
      Action.SKIP_FIRST_SYNC, Action.CUT_OFF, Action.TURN_AWAY, Action.UNMOUNT);

  private final String volume;
  private final Actions actions;
  private final Worker worker;
  private final Time time;
  private final Map<Action, History> histories = new EnumMap<>(Action.class);
  private Optional<Action> running = Optional.empty();

  @FunctionalInterface
  interface Actions {
    void run(Action action, ReplicaPlan plan) throws IOException, InterruptedException;
  }

  /**
   * The last attempt at an action.
   *
   * @param setbacks the attempts in a row that have failed, or whose effect has not lasted
   * @param failure empty after a success
   */
  private record History(long endedNanos, int setbacks, String failure, Replicas.Size size) {}

  ActionRunner(String volume, Actions actions, Worker worker, Time time) {
    this.volume = volume;
    this.actions = actions;
    this.worker = worker;
    this.time = time;
  }

  boolean isDue(Action action) {
    return recent(action).filter(last -> last.setbacks > 0
        && time.monotonicNanos() - last.endedNanos < PAUSES.after(last.setbacks - 1).toNanos()).isEmpty();
  }

  private Optional<History> recent(Action action) {
    return Optional.ofNullable(histories.get(action))
        .filter(last -> running.equals(Optional.of(action))
            || time.monotonicNanos() - last.endedNanos < MEMORY.toNanos());
  }

  void run(Action action, ReplicaPlan plan) throws InterruptedException {
    if (action == Action.NONE) {
      return;
    }
    int setbacks = recent(action).map(History::setbacks).orElse(0);
    if (setbacks == 0) {
      histories.remove(action);
    }
    LOG.atLevel(setbacks > 1 ? Level.DEBUG : Level.INFO).log("Replicated volume {}: {}", volume, action);
    if (!action.mayBlock()) {
      finish(action, plan, setbacks, attempt(action, plan, setbacks));
      return;
    }
    running = Optional.of(action);
    Threads.start("replica action", () -> runInBackground(action, plan, setbacks));
  }

  private void runInBackground(Action action, ReplicaPlan plan, int setbacks) {
    try {
      var failure = attempt(action, plan, setbacks);
      worker.post(() -> {
        running = Optional.empty();
        finish(action, plan, setbacks, failure);
        worker.wake();
      });
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the cause of a failure; empty after a success. */
  private String attempt(Action action, ReplicaPlan plan, int setbacks) throws InterruptedException {
    try {
      actions.run(action, plan);
      return "";
    } catch (IOException | RuntimeException failed) {
      LOG.atLevel(setbacks >= FAILURES_REPORTED ? Level.DEBUG : Level.WARN)
          .log("Replicated volume {}: {} failed; will retry: {}", volume, action, Causes.of(failed));
      return Causes.of(failed);
    }
  }

  private void finish(Action action, ReplicaPlan plan, int setbacks, String failure) {
    histories.put(action, new History(time.monotonicNanos(),
        failure.isEmpty() && !MAY_NOT_LAST.contains(action) ? 0 : setbacks + 1, failure, plan.replicas().size()));
  }

  /** Returns the circumstances that follow from earlier actions. */
  Set<Circumstance> circumstances(Replicas.Size size) {
    var found = EnumSet.noneOf(Circumstance.class);
    if (running.isPresent()) {
      found.add(Circumstance.BUSY);
    }
    if (lastingFailure(Action.ATTACH).isPresent()) {
      found.add(Circumstance.CANNOT_ATTACH);
    }
    if (hasSucceeded(Action.GROW_IMAGE, size)) {
      found.add(Circumstance.ALLOCATED);
    }
    if (hasSucceeded(Action.GROW_FILE_SYSTEM, size)) {
      found.add(Circumstance.GROWN);
    }
    return found;
  }

  private boolean hasSucceeded(Action action, Replicas.Size size) {
    var last = histories.get(action);
    return last != null && last.failure.isEmpty() && last.size.equals(size);
  }

  Optional<Action> running() {
    return running;
  }

  /** Returns why an action keeps failing; empty if none does. */
  String problem() {
    return histories.keySet().stream().flatMap(action -> lastingFailure(action).stream()).findFirst().orElse("");
  }

  private Optional<String> lastingFailure(Action action) {
    return recent(action).filter(last -> last.setbacks >= FAILURES_REPORTED && !last.failure.isEmpty())
        .map(History::failure);
  }
}
