package dev.keelson.raft.wire;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The addresses of a member: its URLs in turn, resolved again for each attempt, because addresses change. Any thread.
 */
final class PeerAddress {
  private final AtomicReference<List<PeerUrl>> urls;
  private final AtomicInteger attempts = new AtomicInteger();

  PeerAddress(List<String> urls) {
    this.urls = new AtomicReference<>(parse(urls));
  }

  /** From the next attempt on. */
  void move(List<String> to) {
    urls.set(parse(to));
  }

  /** The address for the next attempt, resolved only now; empty while it is unknown. */
  Optional<PeerUrl> next() {
    List<PeerUrl> now = urls.get();
    return now.isEmpty()
        ? Optional.empty() : Optional.of(now.get(Math.floorMod(attempts.getAndIncrement(), now.size())));
  }

  /** A member whose URLs are all malformed is like one that is down. */
  private static List<PeerUrl> parse(List<String> urls) {
    return urls.stream().flatMap(url -> PeerUrl.parse(url).stream()).toList();
  }
}
