package dev.keelson.bench.load;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.RunRecorder;
import dev.keelson.bench.wire.HttpListener;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/** An HTTP/1.1 client with one request in flight. Only its connection's event loop uses it. */
final class HttpClient implements HttpListener {
  private final HttpScript script;
  private final RunRecorder tally;
  private final Time time;
  private final CountDownLatch busy;
  private long sentNanos;
  private boolean stopped;

  /** @param busy counted down once, when the client has stopped */
  HttpClient(HttpScript script, RunRecorder tally, Time time, CountDownLatch busy) {
    this.script = script;
    this.tally = tally;
    this.time = time;
    this.busy = busy;
  }

  @Override
  public void onConnected(Consumer<byte[]> wire) {
    sendNext(wire);
  }

  @Override
  public void onResponse(int status, int bodyBytes, Consumer<byte[]> wire) {
    tally.recordLatency(time.monotonicNanos() - sentNanos);
    if (script.accepts(status, bodyBytes)) {
      sendNext(wire);
    } else {
      onFailure("status " + status + " with " + bodyBytes + " bytes");
    }
  }

  @Override
  public void onFailure(String why) {
    if (!stopped) {
      stopped = true;
      tally.recordFailure(why);
      busy.countDown();
    }
  }

  private void sendNext(Consumer<byte[]> wire) {
    if (!tally.takeRequest() || script.done()) {
      stopped = true;
      busy.countDown();
      return;
    }
    var request = script.next();
    sentNanos = time.monotonicNanos();
    wire.accept(request);
  }
}
