package dev.keelson.orchestrator.controller.pods;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Repeats an action in growing batches, starting with one. If one fails, for example because of a quota, the remaining
 * ones are not tried (kubernetes' slowStartBatch). Thread-safe; the tasks of a batch run on threads of their own while
 * the caller waits.
 */
public final class SlowStart {
  private static final int FIRST_BATCH = 1;

  /** Half of the API server's limit on concurrent requests. */
  private static final int BATCH_MAX = 100;

  /** The number of tasks that succeeded, and the first failure, if any. */
  public record Result(int successes, Optional<RuntimeException> failure) {}

  private final Supplier<ExecutorService> threads;

  /** @param threads creates an executor for each batch */
  public SlowStart(Supplier<ExecutorService> threads) {
    this.threads = threads;
  }

  /** Runs the tasks in batches of 1, 2, 4 and so on; the first batch with a failure is the last. */
  public Result run(List<? extends Runnable> tasks) {
    int done = 0;
    int batch = FIRST_BATCH;
    while (done < tasks.size()) {
      var next = tasks.subList(done, Math.min(tasks.size(), done + batch));
      var failures = runBatch(next);
      done += next.size();
      if (!failures.isEmpty()) {
        return new Result(done - failures.size(), Optional.of(failures.getFirst()));
      }
      batch = Math.min(2 * batch, BATCH_MAX);
    }
    return new Result(done, Optional.empty());
  }

  /** Runs all tasks even if some fail, and returns the failures. */
  public List<RuntimeException> runAll(List<? extends Runnable> tasks) {
    var failures = new ArrayList<RuntimeException>();
    for (var done = 0; done < tasks.size(); done += BATCH_MAX) {
      failures.addAll(runBatch(tasks.subList(done, Math.min(tasks.size(), done + BATCH_MAX))));
    }
    return failures;
  }

  private List<RuntimeException> runBatch(List<? extends Runnable> tasks) {
    if (tasks.size() == 1) {
      return runOne(tasks.getFirst());
    }
    var futures = new ArrayList<Future<?>>();
    try (var executor = threads.get()) {
      tasks.forEach(task -> futures.add(executor.submit(task)));
    }
    return futures.stream().flatMap(future -> failure(future).stream()).toList();
  }

  private static List<RuntimeException> runOne(Runnable task) {
    try {
      task.run();
      return List.of();
    } catch (RuntimeException failure) {
      return List.of(failure);
    }
  }

  private static Optional<RuntimeException> failure(Future<?> ended) {
    return switch (ended.state()) {
      case SUCCESS -> Optional.empty();
      case FAILED -> Optional.of(ended.exceptionNow() instanceof RuntimeException failure
          ? failure : new IllegalStateException(ended.exceptionNow()));
      case CANCELLED, RUNNING -> Optional.of(new IllegalStateException("interrupted"));
    };
  }
}
