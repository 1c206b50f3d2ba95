package dev.keelson.bench.load;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.CountedLoad;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.measure.Tally;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.wire.Connections;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;

/**
 * Unary calls in a closed loop: each client waits for its response before it sends the next request, as in etcd's own
 * benchmark.
 *
 * @param clients how many calls are outstanding
 * @param connections over how many TCP connections they are spread
 * @param scripts gives each client, by its number, what it asks
 */
public record CallLoad(String name, String title, int clients, int connections, IntFunction<Script> scripts)
    implements CountedLoad {
  /** Longer than any election; a call that takes longer is stuck. */
  private static final Duration ANSWER_MAX = Duration.ofSeconds(15);

  @Override
  public Outcome run(Target target, Window window) throws InterruptedException {
    var tally = new Tally();
    try (var open = target.connect(connections)) {
      var busy = start(open, tally, target.time());
      var measured = tally.measure(target, window);
      tally.awaitEnd(busy, ANSWER_MAX);
      return tally.with(measured);
    }
  }

  @Override
  public Outcome send(Target target, int requests) throws InterruptedException {
    var tally = new Tally();
    try (var open = target.connect(connections)) {
      return tally.measure(target, requests, () -> start(open, tally, target.time()));
    }
  }

  /** Runs until every script is done. */
  void runOut(Target target, Duration atMost) throws IOException, InterruptedException {
    var tally = new Tally();
    try (var open = target.connect(connections)) {
      tally.awaitEnd(start(open, tally, target.time()), atMost);
      tally.check(title);
    }
  }

  private CountDownLatch start(Connections open, Tally tally, Time time) {
    var busy = new CountDownLatch(clients);
    for (var i = 0; i < clients; i++) {
      new Caller(scripts.apply(i), open.at(i), tally, time, busy).ask();
    }
    return busy;
  }
}
