package dev.keelson.bench.measure;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.HdrHistogram.Recorder;

/** The shared state of one run: whether it continues, measurements, errors. Thread-safe. */
public final class RunRecorder {
  private static final int SIGNIFICANT_DIGITS = 3;
  private static final Duration BATCH_TIMEOUT = Duration.ofMinutes(2);

  private final Recorder latencies = new Recorder(SIGNIFICANT_DIGITS);
  private final AtomicBoolean running = new AtomicBoolean(true);
  private final LongAdder errors = new LongAdder();
  private final AtomicReference<String> firstError = new AtomicReference<>("");
  private final AtomicLong requestsLeft = new AtomicLong(Long.MAX_VALUE);

  public boolean running() {
    return running.get();
  }

  /** Whether a client may send another request. Each call uses one up. */
  public boolean takeRequest() {
    return running() && requestsLeft.getAndDecrement() > 0;
  }

  public void stop() {
    running.set(false);
  }

  public void recordLatency(long nanos) {
    latencies.recordValue(nanos);
  }

  /** Records an error and stops the run, whose results would be meaningless. */
  public void recordFailure(String what) {
    errors.increment();
    firstError.compareAndSet("", what);
    stop();
  }

  /** Lets the clients run for the window, and returns the results without waiting for calls in flight. */
  public Outcome measure(Target target, Window window) throws InterruptedException {
    var time = target.time();
    time.pause(window.warmUp());
    latencies.getIntervalHistogram();
    var from = time.monotonicNanos();
    var before = target.usage().get();
    time.pause(window.measured());
    return finish(target, from, before);
  }

  /** Measures a number of requests. {@code start} starts the clients, and returns the latch that they count down. */
  public Outcome measure(Target target, int requests, Supplier<CountDownLatch> start) throws InterruptedException {
    requestsLeft.set(requests);
    var before = target.usage().get();
    long from = target.time().monotonicNanos();
    awaitEnd(start.get(), BATCH_TIMEOUT);
    return withErrors(finish(target, from, before));
  }

  private Outcome finish(Target target, long from, Usage before) {
    var measured = latencies.getIntervalHistogram();
    var seconds = target.time().secondsSince(from);
    var after = target.usage().get();
    stop();
    return new Outcome(measured.getTotalCount(), seconds, measured.getValueAtPercentile(50) / 1e3,
        measured.getValueAtPercentile(99) / 1e3, after.cpuNanos() - before.cpuNanos(),
        Math.max(0, after.compilerNanos() - before.compilerNanos()), after.pssBytesMax(), 0, "");
  }

  /** Counts it as an error if {@code busy} has not reached zero in time. */
  public void awaitEnd(CountDownLatch busy, Duration atMost) throws InterruptedException {
    if (!busy.await(atMost.toMillis(), TimeUnit.MILLISECONDS)) {
      recordFailure(busy.getCount() + " requests had no response after " + atMost.toSeconds() + " s");
    }
  }

  /** Throws if anything has gone wrong; {@code work} names it in the message. */
  public void check(String work) throws IOException {
    if (errors.sum() > 0) {
      throw new IOException(work + ": " + firstError.get());
    }
  }

  /** Returns the outcome with the errors recorded so far. */
  public Outcome withErrors(Outcome measured) {
    return new Outcome(measured.operations(), measured.seconds(), measured.p50Micros(), measured.p99Micros(),
        measured.serversCpuNanos(), measured.compilersCpuNanos(), measured.pssBytesMax(), errors.sum(),
        firstError.get());
  }
}
