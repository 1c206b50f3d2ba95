package dev.keelson.raft.wire;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Rotates through a member's URLs, one for each connection attempt. Thread-safe. */
final class PeerAddress {
  private final AtomicReference<List<PeerUrl>> urls;
  private final AtomicInteger attempts = new AtomicInteger();

  PeerAddress(List<String> urls) {
    this.urls = new AtomicReference<>(parse(urls));
  }

  /** Sets the URLs for later attempts. */
  void setUrls(List<String> to) {
    urls.set(parse(to));
  }

  /** Returns the URL for the next attempt; empty if none is known. */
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
