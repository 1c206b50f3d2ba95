package dev.keelson.api.etcd.corruption;

import dev.keelson.api.etcd.call.SlowTasks;
import dev.keelson.api.etcd.local.MemberReports;
import dev.keelson.base.Causes;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Threads;
import dev.keelson.store.Store;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exchanges hashes with the other members, through the peer port. Thread-safe and non-blocking. */
public record PeerHashes(
    long clusterId, long memberId, Store store, SlowTasks slowTasks, MemberReports peers, Time time) {
  private static final Logger LOG = LoggerFactory.getLogger(PeerHashes.class);

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(7);
  /** The timeout grows by this multiple of the local hashing time, since a peer may be slower or busy. */
  private static final int TIMEOUT_FACTOR = 10;

  /** Serves hash requests from other members, even if this member's own checks are disabled. */
  public void serve() {
    peers.serve(path(memberId), revision -> !revision.matches("\\d{1,18}") ? "{}" : slowTasks.run(() -> {
      try (var view = store.view()) {
        return HashSample.of(view, Long.parseLong(revision)).json();
      }
    }).join());
  }

  /** Compares this member's keys as they are now. A full queue of slow tasks fails the result, not the call. */
  CompletableFuture<HashPoll.Result> compare() {
    return CompletableFuture.completedFuture(slowTasks).thenCompose(tasks -> tasks.run(this::startPoll))
        .thenCompose(HashPoll::result);
  }

  private HashPoll startPoll() {
    try (var view = store.view()) {
      var voters = view.members().stream().filter(member -> !member.learner()).toList();
      var others = voters.stream().filter(member -> member.id() != memberId).toList();
      long startNanos = time.monotonicNanos();
      var own = others.isEmpty() ? HashSample.withoutHash(view) : HashSample.of(view, view.revision());
      var timeout = RESPONSE_TIMEOUT.plusNanos(TIMEOUT_FACTOR * (time.monotonicNanos() - startNanos));
      var poll = new HashPoll(own, others.size() < voters.size(), others.size());
      others.forEach(other ->
          Threads.start("peer hash", () -> poll.add(other, fetchHash(other, own.revision(), timeout))));
      return poll;
    }
  }

  private Optional<HashSample> fetchHash(Member member, long revision, Duration timeout) {
    try {
      return HashSample.parse(peers.post(member, path(member.id()) + revision, timeout));
    } catch (IOException | RuntimeException unreachable) {
      LOG.debug("failed to get the hash of member {}: {}", Long.toHexString(member.id()), Causes.of(unreachable));
      return Optional.empty();
    }
  }

  /** Includes both IDs, because a replacement member or another cluster may listen at the same URL. */
  private String path(long member) {
    return "/keelson/hash/%x/%x/".formatted(clusterId, member);
  }
}
