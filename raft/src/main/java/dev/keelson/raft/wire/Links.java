package dev.keelson.raft.wire;

import dev.keelson.base.time.Time;
import dev.keelson.raft.traffic.PeerTraffic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** The connections to all other members. Thread-safe, except for the methods that name the replica's loop. */
public final class Links {
  private final PeerTraffic traffic;
  private final Map<Long, Link> links = new ConcurrentHashMap<>();
  private final AtomicReference<Runnable> onRemoved = new AtomicReference<>(() -> {});
  private final NettyLoop loop;
  private final Time time;
  private final long clusterId;
  private final long selfId;
  private final Dialer dialer;
  private final Duration callTimeout;

  /** {@code peerUrls} has the URLs of every member, by id. */
  public Links(
      NettyLoop loop, Time time, long clusterId, long selfId, Map<Long, List<String>> peerUrls, Dialer dialer,
      Duration callTimeout) {
    this.loop = loop;
    this.time = time;
    this.traffic = new PeerTraffic(time);
    this.clusterId = clusterId;
    this.selfId = selfId;
    this.dialer = dialer;
    this.callTimeout = callTimeout;
    peerUrls.forEach(this::setUrls);
  }

  /** {@code action} runs on the loop when another member says that this one has been removed from the cluster. */
  public void whenRemoved(Runnable action) {
    onRemoved.set(action);
  }

  /** Sets the peer URLs of these members; others are unchanged. Called on the loop. */
  public void setUrls(Map<Long, List<String>> peerUrls) {
    loop.assertOwned();
    peerUrls.forEach(this::setUrls);
  }

  /** Closes the links to these members. Called on the loop. */
  public void drop(Set<Long> memberIds) {
    loop.assertOwned();
    memberIds.stream().map(links::remove).filter(Objects::nonNull).forEach(Link::close);
  }

  /** Returns the link to another member. Throws IllegalStateException if there is no such member. */
  public Link to(long memberId) {
    return find(memberId).orElseThrow(() -> noLink(memberId));
  }

  /**
   * Returns the link to a member of the Raft configuration, creating it if needed. The member list, which has its URLs,
   * may not contain it yet, or any more.
   */
  public Link toOrCreate(long memberId) {
    return links.computeIfAbsent(memberId, id -> link(id, List.of()));
  }

  public CompletableFuture<byte[]> call(long memberId, Method method, byte[] request) {
    return find(memberId).map(link -> link.call(method, Payload.of(request), callTimeout))
        .orElseGet(() -> CompletableFuture.failedFuture(noLink(memberId)));
  }

  /** Requests a streamed response, which the caller must close. Interrupting the reading thread also ends it. */
  public Parts openStream(long memberId, Method method, byte[] request) {
    return to(memberId).parts(method, request);
  }

  /** Whether the connection to that member works, as far as known; true if it was never used. */
  public boolean isConnected(long memberId) {
    return find(memberId).stream().noneMatch(Link::isDown);
  }

  /** Returns the age of the connection to that member; empty if there is none. */
  public Optional<Duration> connectedFor(long memberId) {
    return find(memberId).flatMap(Link::upFor);
  }

  /** Reconnects at once if the link is down. Called on the loop. */
  public void reconnect(long memberId) {
    find(memberId).ifPresent(Link::retryNow);
  }

  /** Whether that member's peer port accepts or refuses a new connection; fails if neither. Called on the loop. */
  public CompletableFuture<Boolean> accepts(long memberId) {
    return find(memberId).map(Link::accepts).orElseGet(() -> CompletableFuture.failedFuture(noLink(memberId)));
  }

  public PeerTraffic traffic() {
    return traffic;
  }

  /** Measures the round-trip time to each other member. */
  public void probe() {
    links.keySet().forEach(id -> {
      CompletableFuture<Void> _ = probe(id);
    });
  }

  /**
   * Completes when that member responds; fails on a timeout or if it is unreachable. A connection without a response is
   * closed: after an outage, TCP's retransmission backoff would delay votes and writes for as long again.
   */
  public CompletableFuture<Void> probe(long memberId) {
    long sentNanos = time.monotonicNanos();
    return find(memberId)
        .map(link -> link.callOrDisconnect(Method.PROBE, Payload.of(new byte[0]), Limits.PROBE_TIMEOUT))
        .orElseGet(() -> CompletableFuture.failedFuture(noLink(memberId)))
        .thenAccept(_ -> traffic.roundTrip(memberId, time.monotonicNanos() - sentNanos));
  }

  /** Fails overdue calls. Must be called regularly on the loop. */
  public void expireOverdue() {
    links.values().forEach(Link::expireOverdue);
  }

  public void close() {
    loop.post(() -> links.values().forEach(Link::close));
  }

  private void setUrls(long memberId, List<String> peerUrls) {
    if (memberId != selfId) {
      links.computeIfAbsent(memberId, id -> link(id, peerUrls)).setUrls(peerUrls);
    }
  }

  private Link link(long memberId, List<String> peerUrls) {
    Hello hello = new Hello(clusterId, selfId, memberId);
    return new Link(hello, new PeerAddress(peerUrls), dialer, loop, time, traffic, () -> onRemoved.get().run());
  }

  private Optional<Link> find(long memberId) {
    return Optional.ofNullable(links.get(memberId));
  }

  private static IllegalStateException noLink(long memberId) {
    return new IllegalStateException("no connection is configured for member " + Long.toHexString(memberId));
  }
}
