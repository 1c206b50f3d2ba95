package dev.keelson.bench.kube;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Counts the existing, scheduled and running pods, and remembers the last change. Guarded by its own lock. */
final class PodCensus {
  private static final Duration PAUSE = Duration.ofMillis(5);
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(10);

  private final Time time;
  private final Consumer<String> progress;
  private final Map<String, State> states = new HashMap<>();
  private int bound;
  private int running;
  private long firstBoundNanos;
  private long lastBoundNanos;

  private record State(boolean bound, boolean running) {
    static final State NEW = new State(false, false);
  }

  PodCensus(Time time, Consumer<String> progress) {
    this.time = time;
    this.progress = progress;
  }

  /** Called by an informer. */
  synchronized void changed(Optional<ObjectNode> before, Optional<ObjectNode> after) {
    after.or(() -> before).map(Pod::of).ifPresent(pod -> {
      var uid = pod.uid();
      var was = states.getOrDefault(uid, State.NEW);
      var is = after.isPresent() ? state(pod) : State.NEW;
      if (after.isPresent()) {
        states.put(uid, is);
      } else {
        states.remove(uid);
      }
      count(was, is);
    });
  }

  private static State state(Pod pod) {
    return new State(!pod.spec().nodeName().isEmpty(), pod.status().phase() == PodPhase.RUNNING);
  }

  private void count(State was, State is) {
    running += (is.running() ? 1 : 0) - (was.running() ? 1 : 0);
    bound += (is.bound() ? 1 : 0) - (was.bound() ? 1 : 0);
    if (is.bound() && !was.bound()) {
      lastBoundNanos = time.monotonicNanos();
      firstBoundNanos = bound == 1 ? lastBoundNanos : firstBoundNanos;
    }
  }

  /** How many found a node each second, from the first to the last. */
  synchronized double boundPerSecond() {
    return (bound - 1) / Math.max((lastBoundNanos - firstBoundNanos) / 1e9, 1e-9);
  }

  private synchronized String count() {
    return states.size() + " pods, " + bound + " bound, " + running + " running";
  }

  private synchronized boolean isRunning(int expected) {
    return running == expected && states.size() == expected;
  }

  /** Waits until the expected number of pods runs, and no other pod exists; regularly prints the progress. */
  void await(int expected, Duration max) throws IOException, InterruptedException {
    long deadline = time.monotonicNanos() + max.toNanos();
    long report = time.monotonicNanos() + BETWEEN_REPORTS.toNanos();
    while (!isRunning(expected)) {
      if (time.monotonicNanos() > report) {
        progress.accept("  " + count());
        report += BETWEEN_REPORTS.toNanos();
      }
      if (time.monotonicNanos() > deadline) {
        throw new IOException("expected " + expected + " pods after " + max.toSeconds() + " s, found " + count());
      }
      time.pause(PAUSE);
    }
  }
}
