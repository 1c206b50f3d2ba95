package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.EtcdError;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Runs rare, slow tasks on the thread "chores": hashes, file compaction, and waits for either. Thread-safe. */
public final class SlowTasks implements AutoCloseable {
  private final Readers thread = new Readers("chores", 1, Limits.SLOW_TASKS_WAITING_MAX);

  public <A> CompletableFuture<A> run(Callable<A> task) {
    return CompletableFuture.supplyAsync(() -> call(task), thread);
  }

  private static <A> A call(Callable<A> task) {
    try {
      return task.call();
    } catch (RuntimeException refusal) {
      throw refusal;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new CompletionException(EtcdError.STOPPED.exception());
    } catch (Exception failed) {
      throw new CompletionException(failed);
    }
  }

  @Override
  public void close() {
    thread.cancel();
  }
}
