package dev.keelson.etcdctl.v3.client;

import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Wait;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.grpc.StatusCode;
import dev.keelson.etcdctl.http2.Connection;
import dev.keelson.etcdctl.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the endpoint and keeps the connection that all new calls of a client share. Replaced connections finish their
 * calls, and may be reused later. Thread-safe: one thread connects while the others wait for the lock.
 */
final class SharedEndpoints implements AutoCloseable {
  /** The pause after all endpoints have failed. grpc-go starts with one second. */
  private static final Duration PAUSE = Duration.ofMillis(250);

  record Connected(Endpoint endpoint, Connection connection) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final List<Endpoint> endpoints;
  private final Dialer dialer;
  private final Duration dialTimeout;
  private final Time time;
  private final boolean direct;
  private int next;
  /** Go's message for the last failure to connect, or empty. */
  private String lastFailure = "";
  private @Nullable Connected current;
  /** The newest connection to each endpoint, which may have ended. */
  private final Map<String, Connected> opened = new HashMap<>();

  SharedEndpoints(List<Endpoint> endpoints, boolean direct, Dialer dialer, Duration dialTimeout, Time time) {
    this.endpoints = List.copyOf(endpoints);
    this.direct = direct;
    this.dialer = dialer;
    this.dialTimeout = dialTimeout;
    this.time = time;
  }

  /** Returns the current connection, or connects to the first reachable endpoint. */
  Connected reach(Deadline deadline) throws RpcException, InterruptedException {
    if (!lock.tryLock(deadline.nanosLeft(), TimeUnit.NANOSECONDS)) {
      throw new RpcException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
    }
    try {
      if (current != null && !current.connection().hasEnded()) {
        return current;
      }
      current = connect(deadline);
      return current;
    } finally {
      lock.unlock();
    }
  }

  private Connected connect(Deadline deadline) throws RpcException, InterruptedException {
    return Wait.atMost(deadline.left()).every(PAUSE).on(time).untilPresent(() -> dialEach(deadline))
        .orElseThrow(() -> new RpcException(StatusCode.DEADLINE_EXCEEDED, failureMessage()));
  }

  private Optional<Connected> dialEach(Deadline deadline) {
    for (var tried = 0; tried < endpoints.size() && !deadline.hasPassed(); tried++) {
      var connected = dial(endpoints.get(next++ % endpoints.size()), deadline);
      if (connected != null) {
        return Optional.of(connected);
      }
    }
    return Optional.empty();
  }

  /** Returns grpc-go's message, which names the cause only for a client of a single member. */
  private String failureMessage() {
    if (lastFailure.isEmpty()) {
      return "context deadline exceeded";
    }
    return direct
        ? "latest balancer error: connection error: desc = \"transport: Error while dialing " + lastFailure + "\""
        : "latest balancer error: all SubConns are in TransientFailure";
  }

  private @Nullable Connected dial(Endpoint endpoint, Deadline deadline) {
    var known = opened.get(endpoint.text());
    if (known != null && !known.connection().hasEnded()) {
      return known;
    }
    try {
      var connected = new Connected(endpoint, dialer.dial(endpoint, deadline.atMost(dialTimeout).left()));
      opened.put(endpoint.text(), connected);
      return connected;
    } catch (IOException unreachable) {
      if (!deadline.hasPassed()) {
        lastFailure = endpoint.dialError(unreachable);
      }
      return null;
    }
  }

  @Override
  public void close() {
    if (!lock.tryLock()) {
      return; // a lease keep-alive may try to connect for the whole TTL, and must not delay the exit
    }
    try {
      opened.values().forEach(connected -> connected.connection().close());
      opened.clear();
      current = null;
    } finally {
      lock.unlock();
    }
  }

  /** Makes the next call use another endpoint, if there is one. */
  void avoid(Connected failed) {
    if (!lock.tryLock()) {
      return; // another thread is connecting, so it has left this endpoint already
    }
    try {
      if (current != null && current.connection().equals(failed.connection()) && endpoints.size() > 1) {
        current = null;
      }
    } finally {
      lock.unlock();
    }
  }
}
