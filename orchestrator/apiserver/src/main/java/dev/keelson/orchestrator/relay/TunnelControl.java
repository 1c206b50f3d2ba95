package dev.keelson.orchestrator.relay;

import dev.keelson.orchestrator.client.tunnel.TunnelProtocol;
import dev.keelson.serving.http.Tunnel;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** The server's end of a control connection. It has its own writer, so no request blocks on a stalled agent. */
final class TunnelControl {
  private static final int UNANSWERED_MAX = 2;

  private final Tunnel tunnel;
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
    var writer = Thread.ofVirtual().name("tunnel writer").start(() -> write(pingInterval, registered));
    try (tunnel) {
      var input = tunnel.input();
      var messages = new byte[64];
      while (input.read(messages) >= 0) {
        unanswered.set(0);
      }
    } catch (IOException _) {
      // The agent reconnects.
    } finally {
      writer.interrupt();
    }
  }

  private void write(Duration pingInterval, BooleanSupplier registered) {
    try (tunnel) {
      var output = tunnel.output();
      while (true) {
        if (requests.tryAcquire(pingInterval.toMillis(), TimeUnit.MILLISECONDS)) {
          output.write(TunnelProtocol.OPEN);
        } else if (unanswered.getAndIncrement() < UNANSWERED_MAX && registered.getAsBoolean()) {
          output.write(TunnelProtocol.PING);
        } else {
          return;
        }
      }
    } catch (IOException _) {
      // Closing the connection also ends the reader.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  void close() {
    tunnel.close();
  }
}
