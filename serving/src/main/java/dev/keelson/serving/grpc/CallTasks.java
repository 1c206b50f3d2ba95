package dev.keelson.serving.grpc;

import io.netty.channel.EventLoop;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs the tasks of a call on its event loop, in order. The counters need no lock: {@link io.grpc.ServerCall} requires
 * its callers to synchronize, which protects {@code posted}, and only the loop uses {@code ran}.
 */
final class CallTasks {
  private final EventLoop loop;
  private long posted;
  private long ran;

  CallTasks(EventLoop loop) {
    this.loop = loop;
  }

  /** Posts a task to the loop, unordered with respect to {@link #run}. Thread-safe. */
  void runUnordered(Runnable step) {
    try {
      loop.execute(step);
    } catch (RejectedExecutionException _) {
      // The loop has stopped, and with it every connection.
    }
  }

  /** Runs a task at once if the caller is the loop and no earlier task is pending; otherwise posts it. */
  void run(Runnable step) {
    if (loop.inEventLoop() && posted == ran) {
      step.run();
      return;
    }
    posted++;
    try {
      loop.execute(() -> {
        ran++;
        step.run();
      });
    } catch (RejectedExecutionException _) {
      // The loop has stopped, and all connections are closed.
    }
  }
}
