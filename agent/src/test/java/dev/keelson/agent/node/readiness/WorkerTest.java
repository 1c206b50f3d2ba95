package dev.keelson.agent.node.readiness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class WorkerTest {
  private final List<Throwable> faults = new CopyOnWriteArrayList<>();

  private void run(Thread thread) throws InterruptedException {
    thread.setUncaughtExceptionHandler(Worker.onDeath(faults::add));
    thread.start();
    thread.join();
  }

  private static void fail() {
    throw new IllegalStateException("broken");
  }

  @Test
  void a_worker_survives_a_failed_task() throws InterruptedException {
    var results = new CopyOnWriteArrayList<Boolean>();
    run(Worker.thread("w", () -> {
      results.add(Worker.attempt("fail", WorkerTest::fail));
      results.add(Worker.attempt("succeed", () -> { }));
    }));
    assertEquals(List.of(false, true), results);
    assertEquals(List.of(), faults);
  }

  @Test
  void the_death_of_a_worker_is_a_fault_and_that_of_another_thread_is_not() throws InterruptedException {
    run(Thread.ofVirtual().unstarted(WorkerTest::fail));
    run(Worker.thread("w", WorkerTest::fail));
    assertEquals(List.of("the worker \"w\" has died: java.lang.IllegalStateException: broken"),
        faults.stream().map(Throwable::getMessage).toList());
  }
}
