package dev.keelson.acceptance.crowd;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** An ordinary client, who writes and reads one key all the time and must not suffer from what others do. */
final class Bystander implements AutoCloseable {
  /** So late that it is no answer, on whatever machine. */
  private static final Duration CALL_LIMIT = Duration.ofMinutes(2);

  private static final ByteString KEY = ByteString.copyFromUtf8("bystander");

  private final AtomicBoolean ending = new AtomicBoolean();
  private final Wire wire;
  private final Thread thread;
  private long calls;
  private Duration slowest = Duration.ZERO;
  private Throwable failure = new AssertionError("no call has ended");

  Bystander(Member member) {
    wire = Wire.to(member, CALL_LIMIT);
    thread = Thread.ofPlatform().daemon().name("bystander").start(this::run);
  }

  private void run() {
    try {
      do {
        long began = System.nanoTime();
        var value = ByteString.copyFromUtf8(Long.toString(calls));
        wire.kv().put(PutRequest.newBuilder().setKey(KEY).setValue(value).build());
        var read = wire.kv().range(RangeRequest.newBuilder().setKey(KEY).build()).getKvs(0).getValue();
        if (!read.equals(value)) {
          throw new AssertionError("wrote " + calls + " and read " + read.toStringUtf8());
        }
        var took = Duration.ofNanos(System.nanoTime() - began);
        slowest = took.compareTo(slowest) > 0 ? took : slowest;
        calls++;
      } while (!ending.get());
    } catch (RuntimeException | AssertionError broken) {
      failure = broken;
      calls = 0;
    }
  }

  /** Ends; fails when a call did. Says how it went. */
  String report() throws InterruptedException {
    ending.set(true);
    thread.join();
    if (calls == 0) {
      throw new AssertionError("others are not served", failure);
    }
    return "%d calls of another client, the slowest %d ms".formatted(calls, slowest.toMillis());
  }

  @Override
  public void close() {
    ending.set(true);
    wire.close();
  }
}
