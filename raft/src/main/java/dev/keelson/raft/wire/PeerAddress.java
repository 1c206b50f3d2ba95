package dev.keelson.raft.wire;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The addresses of a member: its URLs in turn, resolved again for each attempt, because addresses change. Any thread.
 */
final class PeerAddress {
  private final AtomicReference<List<URI>> urls;
  private final AtomicInteger attempts = new AtomicInteger();

  PeerAddress(List<String> urls) {
    this.urls = new AtomicReference<>(parse(urls));
  }

  /** From the next attempt on. */
  void move(List<String> to) {
    urls.set(parse(to));
  }

  /** The address for the next attempt, resolved only now; empty while it is unknown. */
  Optional<URI> next() {
    List<URI> now = urls.get();
    return now.isEmpty()
        ? Optional.empty() : Optional.of(now.get(Math.floorMod(attempts.getAndIncrement(), now.size())));
  }

  private static List<URI> parse(List<String> urls) {
    return urls.stream().map(URI::create).toList();
  }
}
