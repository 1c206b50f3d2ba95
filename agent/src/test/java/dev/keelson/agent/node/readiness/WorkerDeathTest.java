package dev.keelson.agent.node.readiness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.base.worker.Workers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class WorkerDeathTest {
  private final List<Throwable> faults = new CopyOnWriteArrayList<>();
  private final Thread.UncaughtExceptionHandler handler = WorkerDeath.handler(faults::add);

  @Test
  void the_death_of_a_worker_is_a_fault_and_that_of_another_thread_is_not() throws Exception {
    handler.uncaughtException(Thread.currentThread(), new IllegalStateException("broken"));
    var workerThread = new CompletableFuture<Thread>();
    Workers.SYSTEM.named("w").dieOnFailure().start(() -> {
      Thread.currentThread().setUncaughtExceptionHandler(handler);
      workerThread.complete(Thread.currentThread());
      throw new IllegalStateException("broken");
    });
    workerThread.get(1, TimeUnit.MINUTES).join();
    assertEquals(List.of("the worker \"w\" has died: java.lang.IllegalStateException: broken"),
        faults.stream().map(Throwable::getMessage).toList());
  }
}
