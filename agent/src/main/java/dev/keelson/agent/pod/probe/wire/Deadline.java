package dev.keelson.agent.pod.probe.wire;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** A deadline for a whole exchange, however slowly the other side responds. */
public final class Deadline {
  private final InstantSource clock;
  private final Instant end;

  private Deadline(InstantSource clock, Instant end) {
    this.clock = clock;
    this.end = end;
  }

  /** Returns a deadline after the given time; zero means none. */
  public static Deadline in(Duration time, InstantSource clock) {
    return new Deadline(clock, time.isZero() ? Instant.MAX : clock.instant().plus(time));
  }

  /** Returns the remaining time as sockets expect it, where 0 means unlimited. */
  int millis() throws SocketTimeoutException {
    if (end.equals(Instant.MAX)) {
      return 0;
    }
    long left = Duration.between(clock.instant(), end).toMillis();
    if (left <= 0) {
      throw new SocketTimeoutException();
    }
    return (int) Math.min(left, Integer.MAX_VALUE);
  }

  /** Returns the socket's input, whose reads fail once the deadline has passed. */
  InputStream input(Socket socket) throws IOException {
    return new FilterInputStream(socket.getInputStream()) {
      @Override
      public int read() throws IOException {
        socket.setSoTimeout(millis());
        return super.read();
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        socket.setSoTimeout(millis());
        return super.read(into, offset, length);
      }
    };
  }
}
