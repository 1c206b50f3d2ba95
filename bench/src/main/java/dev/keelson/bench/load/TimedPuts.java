package dev.keelson.bench.load;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.wire.Connections;
import dev.keelson.bench.wire.Methods;
import dev.keelson.bench.wire.PutTemplate;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;

/** Sends single puts to the members in turn, and records their latencies. Only the main thread uses it. */
public final class TimedPuts implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int DIGITS = 3;

  private final Connections connections;
  private final Time time;
  private final PutTemplate template = new PutTemplate(Workloads.VALUE_BYTES);
  private final SplittableRandom random = new SplittableRandom(0);
  private Histogram nanos = new Histogram(DIGITS);
  private int sent;

  public TimedPuts(Target target) {
    connections = target.connect(target.endpoints().size());
    time = target.time();
  }

  /** Waits for the response, and throws if the put fails. */
  public void send() {
    var put = template.fill(Workloads.SPACE, sent % Workloads.KEYS, random);
    long began = time.monotonicNanos();
    var _ = ClientCalls.blockingUnaryCall(
        connections.at(sent++), Methods.PUT, CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT), put);
    nanos.recordValue(time.monotonicNanos() - began);
  }

  /** Returns the latencies since the last call, in nanoseconds. */
  public Histogram takeLatencies() {
    var taken = nanos;
    nanos = new Histogram(DIGITS);
    return taken;
  }

  @Override
  public void close() {
    connections.close();
  }
}
