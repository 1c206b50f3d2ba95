package dev.keelson.serving.grpc;

import io.netty.channel.EventLoop;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs the tasks of a call on its event loop, in the given order. Callers come one after another, as {@link
 * io.grpc.ServerCall} requires, so plain counters are enough: that rule orders accesses to the caller's counter, and
 * the other one belongs to the loop.
 */
final class CallTasks {
  private final EventLoop loop;
  private long posted;
  private long ran;

  CallTasks(EventLoop loop) {
    this.loop = loop;
  }

  /** As a task of the loop, in no order with what {@link #run} is given. Any thread. */
  void runApart(Runnable step) {
    try {
      loop.execute(step);
    } catch (RejectedExecutionException _) {
      // The loop has stopped, and with it every connection.
    }
  }

  /** At once when that does not overtake anything, else as a task of the loop. */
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
