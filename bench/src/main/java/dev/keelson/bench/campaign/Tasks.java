package dev.keelson.bench.campaign;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs each action on its own thread. Closing interrupts the running actions. Thread-safe. */
final class Tasks implements AutoCloseable {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> started = new CopyOnWriteArrayList<>();

  void start(Action action) {
    started.add(threads.submit(() -> {
      action.run();
      return true;
    }));
  }

  void repeat(long pauseMillis, Action action) {
    start(() -> {
      while (true) {
        action.run();
        Thread.sleep(pauseMillis);
      }
    });
  }

  void awaitAll() throws IOException, InterruptedException {
    for (var task : started) {
      await(task);
    }
  }

  /** Throws if an action has failed. */
  void checkHealth() throws IOException, InterruptedException {
    for (var task : started) {
      if (task.isDone()) {
        await(task);
      }
    }
  }

  private static void await(Future<?> task) throws IOException, InterruptedException {
    try {
      task.get();
    } catch (ExecutionException failed) {
      throw new IOException(String.valueOf(failed.getCause()), failed);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }
}
