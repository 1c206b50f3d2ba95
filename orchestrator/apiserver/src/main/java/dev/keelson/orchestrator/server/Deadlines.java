package dev.keelson.orchestrator.server;

import dev.keelson.base.GoDuration;
import dev.keelson.base.GoSyntaxException;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Refusals;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Rejects requests that take too long (apiserver's WithTimeoutForNonLongRunningRequests). Their result is then unknown:
 * the write may have been stored. A response that has started may take longer, as long as its client reads.
 *
 * <p>The thread "deadlines" fires the timeouts. It is not a worker, because a worker's timers do not repeat.
 */
final class Deadlines implements AutoCloseable {
  /** kube-apiserver's {@code --request-timeout}; a client may only ask for less. */
  static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, Threads.platformFactory("deadlines"));

  Deadlines() {
    timer.setRemoveOnCancelPolicy(true);
  }

  /**
   * Runs the request on this thread. After the timeout, the client gets an error, and the thread is interrupted.
   *
   * @param queued the part of the timeout that the request has spent in queues
   * @return whether it has timed out
   */
  boolean run(ApiCall call, Duration timeout, Duration queued, Runnable request) {
    var alarm = new Alarm(call, Thread.currentThread());
    long nanos = timeout.toNanos();
    var scheduled = timer.scheduleWithFixedDelay(alarm::fire, nanos - queued.toNanos(), nanos, TimeUnit.NANOSECONDS);
    try {
      request.run();
    } catch (RuntimeException failure) {
      if (!alarm.stop()) {
        throw failure;
      }
    } finally {
      var _ = alarm.stop();
      scheduled.cancel(false);
    }
    return alarm.stop();
  }

  static Duration limit(ApiCall call) {
    var text = call.query().text("timeout");
    if (text.isEmpty()) {
      return REQUEST_TIMEOUT;
    }
    try {
      var requested = GoDuration.parse(text);
      return requested.isPositive() && requested.compareTo(REQUEST_TIMEOUT) < 0 ? requested : REQUEST_TIMEOUT;
    } catch (GoSyntaxException wrong) {
      throw Refusals.badRequest("invalid timeout specified in the request URL - " + wrong.text());
    }
  }

  /** Times out one request. It never fires after {@link #stop}, because the thread may have moved on to other work. */
  private static final class Alarm {
    private final ApiCall call;
    private final Thread thread;
    private boolean stopped;
    private boolean fired;

    Alarm(ApiCall call, Thread thread) {
      this.call = call;
      this.thread = thread;
    }

    synchronized void fire() {
      if (stopped || fired) {
        return;
      }
      if (call.status() != 0) {
        call.abortIfStalled();
        return;
      }
      try {
        call.refuse(Refusals.timeout("Timeout: request did not complete within the allotted timeout", 0));
        fired = true;
        thread.interrupt();
      } catch (IllegalStateException failure) {
        call.abortIfStalled();
      }
    }

    /** Returns whether the timeout has fired, and if so clears the interrupt. Call it on the request's thread. */
    synchronized boolean stop() {
      stopped = true;
      if (fired) {
        var _ = Thread.interrupted();
      }
      return fired;
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
