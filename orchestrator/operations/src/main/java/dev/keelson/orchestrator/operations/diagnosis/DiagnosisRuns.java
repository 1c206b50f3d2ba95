package dev.keelson.orchestrator.operations.diagnosis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.operations.diagnosis.finding.Scope;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs diagnoses on a small thread pool, to limit the cost of polling. A user's requests for the same scope share one
 * run, whose result is reused for a time proportional to its duration. Thread-safe; {@link #get} blocks.
 */
final class DiagnosisRuns implements AutoCloseable {
  static final int RUNS_PER_USER_MAX = 8;
  private static final int THREADS = 2;
  private static final int KEPT_MAX = 32;
  /** A result is reused for this multiple of its run time, so one viewer uses at most a fifth of a thread. */
  private static final int REUSE_FACTOR = 4;
  private static final Duration FRESH_FOR = Duration.ofSeconds(5);
  private static final Duration AGE_MAX = Duration.ofMinutes(1);

  private final InstantSource clock;
  /** Platform threads, because a long computation on a virtual thread would keep its carrier from serving requests. */
  private final ThreadPoolExecutor threads = new ThreadPoolExecutor(THREADS, THREADS, 10, TimeUnit.SECONDS,
      new ArrayBlockingQueue<>(KEPT_MAX), Thread.ofPlatform().name("diagnosis-", 0).daemon().factory());
  /** The oldest first. Guarded by this. */
  private final Map<Key, Run> runs = new LinkedHashMap<>();

  /**
   * @param isPermitted whether the user still has the permissions that the run used
   */
  record Result(ObjectNode json, BooleanSupplier isPermitted) {}

  private record Key(User user, Scope scope) {}

  private record Timed(Result result, Instant ended, Duration took) {}

  private record Run(Future<Timed> outcome, Optional<Timed> previous) {
    Optional<Timed> finished() {
      return outcome.state() == Future.State.SUCCESS ? Optional.of(outcome.resultNow()) : Optional.empty();
    }
  }

  DiagnosisRuns(InstantSource clock) {
    this.clock = clock;
    threads.allowCoreThreadTimeOut(true);
  }

  /**
   * Returns a diagnosis. After {@code timeout}, returns the previous result; the run continues for a later request.
   *
   * @throws Refusal 429 if there is no previous result, or if too many runs wait
   */
  ObjectNode get(User user, Scope scope, Duration timeout, Supplier<Result> work) {
    var key = new Key(user, scope);
    var last = finished(key).filter(timed -> isUsable(timed, timed.took().multipliedBy(REUSE_FACTOR)));
    if (last.isPresent()) {
      return withAge(last.get());
    }
    var run = startOrJoin(key, work);
    try {
      return run.outcome().get(timeout.toMillis(), TimeUnit.MILLISECONDS).result().json();
    } catch (TimeoutException _) {
      return run.previous().filter(timed -> isUsable(timed, AGE_MAX)).map(this::withAge)
          .orElseThrow(() -> Refusals.tooManyRequests("the checks are still running; try again shortly", 1));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw Refusals.unavailable("the request was cancelled");
    } catch (ExecutionException failed) {
      throw new IllegalStateException("the diagnosis failed", failed);
    }
  }

  /** Marks an old result as incomplete, so that it is not taken as proof that all is well. */
  private ObjectNode withAge(Timed timed) {
    var age = Duration.between(timed.ended(), clock.instant());
    return age.compareTo(FRESH_FOR) <= 0 ? timed.result().json() : DiagnosisJson.withFailure(timed.result().json(),
        "The checks are slow, so this result is " + age.toSeconds() + " s old.");
  }

  private boolean isUsable(Timed timed, Duration lifetime) {
    var age = Duration.between(timed.ended(), clock.instant()); // negative if the clock was set back
    return !age.isNegative() && age.compareTo(lifetime) < 0 && age.compareTo(AGE_MAX) < 0
        && timed.result().isPermitted().getAsBoolean();
  }

  private synchronized Optional<Timed> finished(Key key) {
    return Optional.ofNullable(runs.get(key)).flatMap(Run::finished);
  }

  private synchronized Run startOrJoin(Key key, Supplier<Result> work) {
    var known = runs.get(key);
    if (known != null && !known.outcome().isDone()) {
      return known;
    }
    if (runs.entrySet().stream().filter(run -> !run.getValue().outcome().isDone())
        .filter(run -> run.getKey().user().name().equals(key.user().name())).count() >= RUNS_PER_USER_MAX) {
      throw busy();
    }
    var previous = Optional.ofNullable(runs.remove(key)).flatMap(Run::finished);
    if (runs.size() >= KEPT_MAX) {
      runs.remove(runs.entrySet().stream().filter(run -> run.getValue().outcome().isDone()).findFirst()
          .orElseThrow(DiagnosisRuns::busy).getKey());
    }
    if (threads.isShutdown()) {
      throw Refusals.unavailable("the server is shutting down");
    }
    var run = new Run(threads.submit(() -> timed(work)), previous);
    runs.put(key, run);
    return run;
  }

  private Timed timed(Supplier<Result> work) {
    var began = clock.instant();
    var result = work.get();
    var ended = clock.instant();
    return new Timed(result, ended, Duration.between(began, ended));
  }

  private static Refusal busy() {
    return Refusals.tooManyRequests("too many diagnoses are running; try again shortly", 1);
  }

  @Override
  public synchronized void close() {
    threads.shutdownNow();
  }
}
