package dev.keelson.orchestrator.bootstrap;

import dev.keelson.base.worker.Threads;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Runs independent requests to the store at the same time, so that they share log entries and heartbeat rounds. */
public final class Concurrently {
  private Concurrently() {}

  /** Runs each item on its own thread and waits for all. Throws the first failure in the order of the items. */
  public static <T> void forEach(Collection<T> items, Consumer<T> work) {
    try (var threads = Threads.executor("bootstrap")) {
      items.stream().map(item -> CompletableFuture.runAsync(() -> work.accept(item), threads)).toList()
          .forEach(CompletableFuture::join);
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }
}
