package dev.keelson.etcdctl.v3.client;

import dev.keelson.base.time.Time;
import dev.keelson.etcdctl.http2.Connection;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.time.Periodic;
import java.time.Duration;

/** Regularly pings a server, and closes the connection if it does not respond. Runs on a thread of its own. */
final class KeepAlive implements Runnable {
  /** grpc-go does not ping more often, whatever the flag says; servers close connections that send more pings. */
  private static final Duration INTERVAL_MIN = Duration.ofSeconds(10);

  private final Connection connection;
  private final Duration interval;
  private final Duration timeout;
  private final Time time;

  KeepAlive(Connection connection, ClientSettings settings, Time time) {
    this.connection = connection;
    this.time = time;
    interval = settings.keepAliveTime().compareTo(INTERVAL_MIN) < 0 ? INTERVAL_MIN : settings.keepAliveTime();
    timeout = settings.keepAliveTimeout();
  }

  @Override
  public void run() {
    if (!connection.claimKeepAlive()) {
      return; // the thread of an earlier stream sends the pings
    }
    try {
      Periodic.run(interval, time, () -> {
        if (!connection.isIdle() && !connection.ping(Deadline.after(timeout, time))) {
          connection.abort("keepalive ping failed to receive ACK within timeout");
        }
        return !connection.hasEnded();
      });
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
