package dev.keelson.bench.kube;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Counts the existing, scheduled and running pods. Thread-safe. */
final class PodCounter {
  private static final Duration PAUSE = Duration.ofMillis(5);
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(10);

  private final Time time;
  private final Consumer<String> progress;
  private final Map<String, State> states = new HashMap<>();
  private int bound;
  private int running;
  private Optional<Histogram> starts = Optional.empty();

  private record State(ObjectKey key, boolean bound, boolean running) {
    static final State NEW = new State(ObjectKey.of(""), false, false);
  }

  PodCounter(Time time, Consumer<String> progress) {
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
      if (is.running() && !was.running()) {
        starts.ifPresent(times -> times.recordValue(ageNanos(pod)));
      }
    });
  }

  private static State state(Pod pod) {
    return new State(ObjectKey.of(pod), !pod.spec().nodeName().isEmpty(), pod.status().phase() == PodPhase.RUNNING);
  }

  private void count(State was, State is) {
    running += (is.running() ? 1 : 0) - (was.running() ? 1 : 0);
    bound += (is.bound() ? 1 : 0) - (was.bound() ? 1 : 0);
  }

  private static long ageNanos(Pod pod) {
    var age = Duration.between(pod.metadata().creationTimestamp().orElseThrow(), SystemTime.CLOCK.instant());
    return Math.max(0, age.toNanos());
  }

  /** From now on, records the age of each pod that becomes Running, in nanoseconds. */
  synchronized Histogram timeStarts() {
    starts = Optional.of(new ConcurrentHistogram(3));
    return starts.get();
  }

  synchronized List<ObjectKey> keys() {
    return states.values().stream().map(State::key).toList();
  }

  synchronized String count() {
    return states.size() + " pods, " + bound + " bound, " + running + " running";
  }

  private synchronized boolean isRunning(int expected) {
    return running == expected && states.size() == expected;
  }

  private synchronized int running() {
    return running;
  }

  /** Waits until the expected number of pods runs, and no other pod exists; regularly prints the progress. */
  void await(int expected, Duration max) throws IOException, InterruptedException {
    await(() -> isRunning(expected), expected, max);
  }

  void awaitAtLeast(int expected, Duration max) throws IOException, InterruptedException {
    await(() -> running() >= expected, expected, max);
  }

  private void await(BooleanSupplier done, int expected, Duration max) throws IOException, InterruptedException {
    long deadline = time.monotonicNanos() + max.toNanos();
    long report = time.monotonicNanos() + BETWEEN_REPORTS.toNanos();
    while (!done.getAsBoolean()) {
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
