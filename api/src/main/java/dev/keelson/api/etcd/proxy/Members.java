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
final class Members {
  private static final Logger LOG = LoggerFactory.getLogger(Members.class);
  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

  private final List<Place> places;
  private final Duration pause;
  private final Time time;
  private int next;

  private static final class Place {
    private final String host;
    private final int port;
    private long restsUntilNanos;

    private Place(String host, int port, long nowNanos) {
      this.host = host;
      this.port = port;
      this.restsUntilNanos = nowNanos;
    }

    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  /** {@code addresses} look like {@code host:port}. */
  Members(List<String> addresses, Duration pause, Time time) {
    this.pause = pause;
    this.time = time;
    this.places = addresses.stream().map(address -> {
      int colon = address.lastIndexOf(':');
      return new Place(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)),
          time.monotonicNanos());
    }).toList();
  }

  /** Connects to the first member that accepts; empty if none does. Blocks. */
  Optional<Socket> connect() {
    for (Place place : roundRobin()) {
      try {
        return Optional.of(GoDialer.connect(place.host, place.port, ANSWER_MAX));
      } catch (IOException refused) {
        LOG.warn("failed to connect to endpoint {}: {}", place, refused.getMessage());
        rest(place);
      }
    }
    return Optional.empty();
  }

  /** Addresses that are waiting for their retry delay come last. */
  private synchronized List<Place> roundRobin() {
    List<Place> ready = new ArrayList<>();
    List<Place> resting = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      Place place = places.get((next + i) % places.size());
      (place.restsUntilNanos - time.monotonicNanos() <= 0 ? ready : resting).add(place);
    }
    next = (next + 1) % places.size();
    ready.addAll(resting);
    return ready;
  }

  private synchronized void rest(Place place) {
    place.restsUntilNanos = time.monotonicNanos() + pause.toNanos();
  }

  static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException closed) {
      LOG.debug("failed to close a connection", closed);
    }
  }
}
