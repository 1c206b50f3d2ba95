package dev.keelson.agent.pod.probe.wire;

import dev.keelson.base.GoDialer;
import dev.keelson.serving.http.client.DialException;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/** Opens the TCP connection of a probe or hook. */
public final class Dial {
  private Dial() {}

  /** Connects; fails with a message like {@code dial tcp 10.0.0.7:80: connect: connection refused}. */
  public static Socket to(String host, int port, Deadline deadline) throws DialException {
    try {
      return GoDialer.connect(host, port, Duration.ofMillis(deadline.millis()));
    } catch (IOException failure) {
      throw new DialException(host, port, failure);
    }
  }
}
