package dev.keelson.bench.load;

import dev.keelson.bench.measure.CountedLoad;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.measure.RunRecorder;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.wire.HttpConnections;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Requests over HTTP/1.1 in a closed loop, each client on its own connection.
 *
 * @param connections creates the pool in which the clients open their connections
 * @param scripts returns the script for a client's number
 */
public record HttpLoad(
    String name,
    String title,
    int clients,
    Supplier<HttpConnections> connections,
    IntFunction<? extends HttpScript> scripts) implements CountedLoad {
  /** A response may have to wait for an election. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);

  @Override
  public Outcome run(Target target, Window window) throws InterruptedException {
    var tally = new RunRecorder();
    try (var open = connections.get()) {
      var busy = start(open, target, tally);
      var measured = tally.measure(target, window);
      tally.awaitEnd(busy, RESPONSE_TIMEOUT);
      return tally.withErrors(measured);
    }
  }

  @Override
  public Outcome send(Target target, int requests) throws InterruptedException {
    var tally = new RunRecorder();
    try (var open = connections.get()) {
      return tally.measure(target, requests, () -> start(open, target, tally));
    }
  }

  /** Runs until every script is done. */
  public void runToCompletion(Target target, Duration atMost) throws IOException, InterruptedException {
    var tally = new RunRecorder();
    try (var open = connections.get()) {
      tally.awaitEnd(start(open, target, tally), atMost);
      tally.check(title);
    }
  }

  private CountDownLatch start(HttpConnections open, Target target, RunRecorder tally) {
    var busy = new CountDownLatch(clients);
    for (var i = 0; i < clients; i++) {
      var endpoint = target.endpoints().get(i % target.endpoints().size());
      open.open(endpoint, new HttpClient(scripts.apply(i), tally, target.time(), busy));
    }
    return busy;
  }
}
