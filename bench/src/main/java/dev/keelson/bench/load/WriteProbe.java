package dev.keelson.bench.load;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.wire.Connections;
import dev.keelson.bench.wire.Methods;
import dev.keelson.bench.wire.PutTemplate;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Measures the time until a write succeeds. Only the main thread calls it. It sends new puts without waiting for
 * earlier ones, because a put that was forwarded to a dead leader may hang for seconds after another leader was
 * elected.
 */
public final class WriteProbe implements AutoCloseable {
  private static final Duration BETWEEN_PUTS = Duration.ofMillis(20);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Connections connections;
  private final Time time;
  private final byte[] put = new PutTemplate(Workloads.VALUE_BYTES).fill(Workloads.SPACE, 0, new SplittableRandom(0));

  public WriteProbe(Target target) {
    connections = target.connect(target.endpoints().size());
    time = target.time();
  }

  /** Returns the seconds until a put that is sent after this call succeeds. */
  public double secondsUntilWritten() throws IOException, InterruptedException {
    long began = time.monotonicNanos();
    var written = new CompletableFuture<Double>();
    for (int sent = 0; !written.isDone(); sent++) {
      if (time.secondsSince(began) > TIMEOUT.toSeconds()) {
        throw new IOException("no put succeeded within " + TIMEOUT.toSeconds() + " s");
      }
      send(connections.at(sent), () -> written.complete(time.secondsSince(began)));
      time.pause(BETWEEN_PUTS);
    }
    return written.join();
  }

  private void send(Channel channel, Runnable succeeded) {
    var call = channel.newCall(Methods.PUT, CallOptions.DEFAULT);
    call.start(new ClientCall.Listener<>() {
      @Override
      public void onClose(Status status, Metadata trailers) {
        if (status.isOk()) {
          succeeded.run();
        }
      }
    }, new Metadata());
    call.request(2);
    call.sendMessage(put);
    call.halfClose();
  }

  @Override
  public void close() {
    connections.close();
  }
}
