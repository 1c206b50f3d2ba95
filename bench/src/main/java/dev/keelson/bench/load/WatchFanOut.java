package dev.keelson.bench.load;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.CountedLoad;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.measure.RunRecorder;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.wire.Connections;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Many watchers of one prefix, several on each stream, and writers that continue when every watcher has received the
 * previous value. Operations are delivered events.
 */
public record WatchFanOut(String name, String title, int watchers, int streams) implements CountedLoad {
  /** Enough to keep the members busy, but too few for the latency to measure mostly queueing. */
  private static final int WRITERS = 8;

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);

  @Override
  public Outcome run(Target target, Window window) throws InterruptedException {
    var tally = new RunRecorder();
    try (var open = target.connect(streams)) {
      var busy = new CountDownLatch(WRITERS);
      watch(open, tally, target.time(), busy).forEach(WaveWriter::put);
      var measured = tally.measure(target, window);
      if (!busy.await(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        tally.recordFailure("events were missing after " + RESPONSE_TIMEOUT.toSeconds() + " s");
      }
      return tally.withErrors(measured);
    }
  }

  /** The requests are the writers' puts. */
  @Override
  public Outcome send(Target target, int requests) throws InterruptedException {
    var tally = new RunRecorder();
    try (var open = target.connect(streams)) {
      var busy = new CountDownLatch(WRITERS);
      var writers = watch(open, tally, target.time(), busy);
      return tally.measure(target, requests, () -> {
        writers.forEach(WaveWriter::put);
        return busy;
      });
    }
  }

  /** Creates the watchers, and returns the writers, which have not started yet. */
  private List<WaveWriter> watch(Connections open, RunRecorder tally, Time time, CountDownLatch busy)
      throws InterruptedException {
    var writers = IntStream.range(0, WRITERS)
        .mapToObj(i -> new WaveWriter(i, watchers, open.at(i), tally, time, busy))
        .toList();
    var created = new CountDownLatch(watchers);
    for (var i = 0; i < streams; i++) {
      var share = (watchers + i) / streams;
      WatchStream.open(open.at(i), share, writers, created, tally);
    }
    if (!created.await(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
      tally.recordFailure("the watchers were not created in " + RESPONSE_TIMEOUT.toSeconds() + " s");
    }
    return writers;
  }
}
