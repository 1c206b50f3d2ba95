package dev.keelson.api.etcd.proxy;

import dev.keelson.base.GoDialer;
import dev.keelson.base.time.Time;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to the members round-robin. After a failure, an address is tried last for a while. Thread-safe. */
final class MemberDialer {
  private static final Logger LOG = LoggerFactory.getLogger(MemberDialer.class);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private final List<Endpoint> endpoints;
  private final Duration retryDelay;
  private final Time time;
  private int next;

  private static final class Endpoint {
    private final String host;
    private final int port;
    private long retryAtNanos;

    private Endpoint(String host, int port, long nowNanos) {
      this.host = host;
      this.port = port;
      this.retryAtNanos = nowNanos;
    }

    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  /** {@code addresses} look like {@code host:port}. */
  MemberDialer(List<String> addresses, Duration retryDelay, Time time) {
    this.retryDelay = retryDelay;
    this.time = time;
    this.endpoints = addresses.stream().map(address -> {
      int colon = address.lastIndexOf(':');
      return new Endpoint(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)),
          time.monotonicNanos());
    }).toList();
  }

  /** Connects to the first member that accepts; empty if none does. Blocks. */
  Optional<Socket> connect() {
    for (Endpoint endpoint : roundRobin()) {
      try {
        return Optional.of(GoDialer.connect(endpoint.host, endpoint.port, CONNECT_TIMEOUT));
      } catch (IOException refused) {
        LOG.warn("failed to connect to endpoint {}: {}", endpoint, refused.getMessage());
        markFailed(endpoint);
      }
    }
    return Optional.empty();
  }

  /** Addresses that are waiting for their retry delay come last. */
  private synchronized List<Endpoint> roundRobin() {
    List<Endpoint> ready = new ArrayList<>();
    List<Endpoint> delayed = new ArrayList<>();
    for (int i = 0; i < endpoints.size(); i++) {
      Endpoint endpoint = endpoints.get((next + i) % endpoints.size());
      (endpoint.retryAtNanos - time.monotonicNanos() <= 0 ? ready : delayed).add(endpoint);
    }
    next = (next + 1) % endpoints.size();
    ready.addAll(delayed);
    return ready;
  }

  private synchronized void markFailed(Endpoint endpoint) {
    endpoint.retryAtNanos = time.monotonicNanos() + retryDelay.toNanos();
  }

  static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException closed) {
      LOG.debug("failed to close a connection", closed);
    }
  }
}
