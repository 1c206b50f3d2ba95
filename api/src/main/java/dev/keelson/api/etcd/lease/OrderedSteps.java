package dev.keelson.api.etcd.lease;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** Runs steps in order, each when its future has completed. Thread-safe and non-blocking. */
final class OrderedSteps {
  private final AtomicReference<CompletableFuture<Boolean>> last =
      new AtomicReference<>(CompletableFuture.completedFuture(true));

  /** Runs {@code step} after all earlier steps, once {@code ready} has succeeded or failed. */
  void add(CompletableFuture<?> ready, Runnable step) {
    var done = new CompletableFuture<Boolean>();
    CompletableFuture<Boolean> before = last.getAndSet(done);
    var _ = CompletableFuture.allOf(before, ready).handle((_, _) -> run(step, done));
  }

  void add(Runnable step) {
    add(CompletableFuture.completedFuture(true), step);
  }

  private static boolean run(Runnable step, CompletableFuture<Boolean> done) {
    try {
      step.run();
    } finally {
      done.complete(true);
    }
    return true;
  }
}
