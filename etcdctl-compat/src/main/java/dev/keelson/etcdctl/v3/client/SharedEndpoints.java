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

  record Reached(Endpoint endpoint, Connection connection) {}

  private final ReentrantLock choice = new ReentrantLock();
  private final List<Endpoint> endpoints;
  private final Dialer dialer;
  private final Duration dialTimeout;
  private final Time time;
  private final boolean direct;
  private int next;
  /** Go's message for the last failure to connect, or empty. */
  private String lastFailure = "";
  private @Nullable Reached current;
  /** The newest connection to each endpoint, which may have ended. */
  private final Map<String, Reached> opened = new HashMap<>();

  SharedEndpoints(List<Endpoint> endpoints, boolean direct, Dialer dialer, Duration dialTimeout, Time time) {
    this.endpoints = List.copyOf(endpoints);
    this.direct = direct;
    this.dialer = dialer;
    this.dialTimeout = dialTimeout;
    this.time = time;
  }

  /** Returns the current connection, or connects to the first reachable endpoint. */
  Reached reach(Deadline deadline) throws RpcException, InterruptedException {
    if (!choice.tryLock(deadline.nanosLeft(), TimeUnit.NANOSECONDS)) {
      throw new RpcException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
    }
    try {
      if (current != null && !current.connection().hasEnded()) {
        return current;
      }
      current = connect(deadline);
      return current;
    } finally {
      choice.unlock();
    }
  }

  private Reached connect(Deadline deadline) throws RpcException, InterruptedException {
    return Wait.atMost(deadline.left()).every(PAUSE).on(time).untilPresent(() -> dialEach(deadline))
        .orElseThrow(() -> new RpcException(StatusCode.DEADLINE_EXCEEDED, complaint()));
  }

  private Optional<Reached> dialEach(Deadline deadline) {
    for (var tried = 0; tried < endpoints.size() && !deadline.hasPassed(); tried++) {
      var reached = dial(endpoints.get(next++ % endpoints.size()), deadline);
      if (reached != null) {
        return Optional.of(reached);
      }
    }
    return Optional.empty();
  }

  /** Returns grpc-go's message, which names the cause only for a client of a single member. */
  private String complaint() {
    if (lastFailure.isEmpty()) {
      return "context deadline exceeded";
    }
    return direct
        ? "latest balancer error: connection error: desc = \"transport: Error while dialing " + lastFailure + "\""
        : "latest balancer error: all SubConns are in TransientFailure";
  }

  private @Nullable Reached dial(Endpoint endpoint, Deadline deadline) {
    var known = opened.get(endpoint.text());
    if (known != null && !known.connection().hasEnded()) {
      return known;
    }
    try {
      var reached = new Reached(endpoint, dialer.dial(endpoint, deadline.atMost(dialTimeout).left()));
      opened.put(endpoint.text(), reached);
      return reached;
    } catch (IOException unreachable) {
      if (!deadline.hasPassed()) {
        lastFailure = endpoint.complaint(unreachable);
      }
      return null;
    }
  }

  @Override
  public void close() {
    if (!choice.tryLock()) {
      return; // a lease keep-alive may try to connect for the whole TTL, and must not delay the exit
    }
    try {
      opened.values().forEach(reached -> reached.connection().close());
      opened.clear();
      current = null;
    } finally {
      choice.unlock();
    }
  }

  /** Makes the next call use another endpoint, if there is one. */
  void avoid(Reached useless) {
    if (!choice.tryLock()) {
      return; // another thread is connecting, so it has left this endpoint already
    }
    try {
      if (current != null && current.connection().equals(useless.connection()) && endpoints.size() > 1) {
        current = null;
      }
    } finally {
      choice.unlock();
    }
  }
}
