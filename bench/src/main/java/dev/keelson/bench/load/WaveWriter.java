package dev.keelson.bench.load;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.RunRecorder;
import dev.keelson.bench.wire.Methods;
import dev.keelson.bench.wire.PutTemplate;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes one key repeatedly, each time after the previous write was acknowledged and delivered to every watcher. Event
 * loops call it, and the thread that receives the last of these messages sends the next put.
 */
final class WaveWriter extends ClientCall.Listener<byte[]> {
  static final char SPACE = 'w';

  private final int number;
  private final int watchers;
  private final Channel channel;
  private final RunRecorder tally;
  private final Time time;
  private final CountDownLatch busy;
  private final AtomicInteger missing = new AtomicInteger();
  private final PutTemplate template = new PutTemplate(Workloads.VALUE_BYTES);
  private final SplittableRandom random;
  private long putNanos;

  WaveWriter(int number, int watchers, Channel channel, RunRecorder tally, Time time, CountDownLatch busy) {
    this.number = number;
    this.watchers = watchers;
    this.channel = channel;
    this.tally = tally;
    this.time = time;
    this.busy = busy;
    random = new SplittableRandom(number);
  }

  void put() {
    if (!tally.takeRequest()) {
      busy.countDown();
      return;
    }
    putNanos = time.monotonicNanos();
    missing.set(watchers + 1);
    var call = channel.newCall(Methods.PUT, CallOptions.DEFAULT);
    call.start(this, new Metadata());
    call.request(2);
    call.sendMessage(template.fill(SPACE, number, random));
    call.halfClose();
  }

  /** Counts a watcher's event. Reading the counter first makes {@code putNanos} visible to this event loop. */
  void delivered() {
    if (missing.get() <= 0) {
      tally.recordFailure("received a duplicate event");
      return;
    }
    tally.recordLatency(time.monotonicNanos() - putNanos);
    arrived();
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    if (status.isOk()) {
      arrived();
    } else {
      tally.recordFailure(status.toString());
    }
  }

  private void arrived() {
    if (missing.decrementAndGet() == 0) {
      put();
    }
  }
}
