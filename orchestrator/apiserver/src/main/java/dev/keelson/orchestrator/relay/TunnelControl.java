package dev.keelson.orchestrator.relay;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.tunnel.TunnelProtocol;
import dev.keelson.serving.http.Tunnel;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * The server's end of a control connection. The caller of {@link #run} reads it, and the worker "tunnel-writer" writes
 * to it, so no request blocks on a stalled agent.
 */
final class TunnelControl {
  private static final int UNANSWERED_MAX = 2;

  private final Tunnel tunnel;
  /** Counts the streams to request. Unlike posting to the worker, releasing a permit never blocks. */
  private final Semaphore requests = new Semaphore(0);
  private final AtomicInteger unanswered = new AtomicInteger();

  TunnelControl(Tunnel tunnel) {
    this.tunnel = tunnel;
  }

  void requestStream() {
    requests.release();
  }

  /** Returns when the connection is closed, the agent has stopped responding, or its node is not registered. */
  void run(Duration pingInterval, BooleanSupplier registered) {
    var output = tunnel.output();
    var writer = Workers.SYSTEM.named("tunnel-writer").dieOnFailure().cleanUp(tunnel::close)
        .start(() -> write(output, pingInterval, registered));
    try (tunnel) {
      var input = tunnel.input();
      var messages = new byte[64];
      while (input.read(messages) >= 0) {
        unanswered.set(0);
      }
    } catch (IOException _) {
      // The agent reconnects.
    } finally {
      writer.cancel();
    }
  }

  /** Writes one message. When the worker is done, it closes the connection, which also ends the reader. */
  private Next write(OutputStream output, Duration pingInterval, BooleanSupplier registered)
      throws InterruptedException {
    try {
      if (requests.tryAcquire(pingInterval.toMillis(), TimeUnit.MILLISECONDS)) {
        output.write(TunnelProtocol.OPEN);
      } else if (unanswered.getAndIncrement() < UNANSWERED_MAX && registered.getAsBoolean()) {
        output.write(TunnelProtocol.PING);
      } else {
        return Next.done();
      }
      return Next.now();
    } catch (IOException _) {
      return Next.done();
    }
  }

  void close() {
    tunnel.close();
  }
}
