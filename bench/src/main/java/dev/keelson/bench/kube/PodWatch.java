package dev.keelson.bench.kube;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.Outcome;
import dev.keelson.bench.measure.RunRecorder;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.peer.ApiServers;
import dev.keelson.bench.wire.HttpConnections;
import dev.keelson.bench.wire.HttpListener;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Many watches of all pods, each on its own connection, and one pod that changes at a constant rate. Operations are
 * delivered events.
 */
record PodWatch(String name, String title, int watchers, Duration pause, Supplier<HttpConnections> connections)
    implements Workload {
  private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
  private static final String PODS = "/api/v1/namespaces/default/pods";

  @Override
  public Outcome run(Target target, Window window) throws InterruptedException {
    var tally = new RunRecorder();
    var time = target.time();
    var watching = new CountDownLatch(watchers);
    var writer = new Writer(tally);
    try (var open = connections.get()) {
      open.open(target.endpoints().getFirst(), writer);
      writer.ready.await(READY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      writer.post("""
          {"apiVersion":"v1","kind":"Pod","metadata":{"name":"bench","annotations":{"sent":""}},
          "spec":{"containers":[{"name":"c","image":"nginx"}]}}""");
      for (var i = 0; i < watchers; i++) {
        open.open(target.endpoints().get(i % target.endpoints().size()), new Watcher(tally, time, watching));
      }
      if (!watching.await(READY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        tally.recordFailure(watching.getCount() + " watchers saw no pod in " + READY_TIMEOUT.toSeconds() + " s");
      }
      var pacing = Thread.ofVirtual().start(() -> pace(writer, tally, time));
      var measured = tally.measure(target, window);
      pacing.join();
      return tally.withErrors(measured);
    }
  }

  private void pace(Writer writer, RunRecorder tally, Time time) {
    try {
      while (tally.running()) {
        writer.patch("{\"metadata\":{\"annotations\":{\"sent\":\"@%d@\"}}}".formatted(time.monotonicNanos()));
        time.pause(pause);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sends without waiting for responses. The single connection preserves the order. */
  private static final class Writer implements HttpListener {
    private static final int REFUSED = 300;

    private final RunRecorder tally;
    private final CountDownLatch ready = new CountDownLatch(1);
    private final AtomicReference<Consumer<byte[]>> wire = new AtomicReference<>(_ -> { });

    Writer(RunRecorder tally) {
      this.tally = tally;
    }

    void post(String body) {
      wire.get().accept(Request.post(ApiServers.ADMIN, PODS, body));
    }

    void patch(String body) {
      wire.get().accept(Request.patch(ApiServers.ADMIN, PODS + "/bench", body));
    }

    @Override
    public void onConnected(Consumer<byte[]> connected) {
      wire.set(connected);
      ready.countDown();
    }

    @Override
    public void onResponse(int status, int bodyBytes, Consumer<byte[]> connected) {
      if (status >= REFUSED) {
        tally.recordFailure("a write failed with status " + status);
      }
    }

    @Override
    public void onFailure(String why) {
      if (tally.running()) {
        tally.recordFailure("a write failed: " + why);
      }
    }
  }

  private static final class Watcher implements HttpListener {
    private static final String MARK = "\"sent\":\"@";

    private final RunRecorder tally;
    private final Time time;
    private final CountDownLatch watching;
    private boolean sawPod;

    Watcher(RunRecorder tally, Time time, CountDownLatch watching) {
      this.tally = tally;
      this.time = time;
      this.watching = watching;
    }

    @Override
    public void onConnected(Consumer<byte[]> wire) {
      wire.accept(Request.get(ApiServers.ADMIN, PODS + "?watch=true&resourceVersion=0"));
    }

    @Override
    public void onChunk(ByteBuf content) {
      if (!sawPod && content.isReadable()) {
        sawPod = true;
        watching.countDown();
      }
      var now = time.monotonicNanos();
      var text = content.toString(StandardCharsets.US_ASCII);
      for (var at = text.indexOf(MARK); at >= 0; at = text.indexOf(MARK, at + 1)) {
        var end = text.indexOf('@', at + MARK.length());
        // Skips a timestamp that is split across two chunks, which is rare.
        if (end > 0) {
          tally.recordLatency(now - Long.parseLong(text.substring(at + MARK.length(), end)));
        }
      }
    }

    @Override
    public void onResponse(int status, int bodyBytes, Consumer<byte[]> wire) {
      tally.recordFailure("a watch ended with status " + status);
    }

    @Override
    public void onFailure(String why) {
      if (tally.running()) {
        tally.recordFailure("a watch failed: " + why);
      }
    }
  }
}
