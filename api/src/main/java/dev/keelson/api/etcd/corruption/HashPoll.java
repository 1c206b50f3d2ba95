package dev.keelson.api.etcd.corruption;

import static java.util.stream.Collectors.joining;

import dev.keelson.store.model.Member;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Collects the other voters' samples only until there is a verdict, so a dead member causes no delay. Thread-safe. */
final class HashPoll {
  private final HashSample own;
  private final boolean isVoter;
  private final int voters;
  private final Map<Member, HashSample> samples = new LinkedHashMap<>();
  private final CompletableFuture<Result> result = new CompletableFuture<>();
  private int pending;

  /** The verdict, with the samples as {@code evidence} for the log. */
  record Result(Verdict verdict, long compactedTo, String evidence) {}

  HashPoll(HashSample own, boolean isVoter, int otherVoters) {
    this.own = own;
    this.isVoter = isVoter;
    this.pending = otherVoters;
    this.voters = pending + (isVoter ? 1 : 0);
    decide();
  }

  /** Must be called once for each other voter, even if it sent no sample. */
  synchronized void add(Member member, Optional<HashSample> sample) {
    sample.ifPresent(sent -> samples.put(member, sent));
    pending--;
    decide();
  }

  private void decide() {
    var verdict = Verdict.of(own, isVoter, samples.values(), voters);
    if (verdict != Verdict.OPEN || pending == 0) {
      result.complete(new Result(verdict, own.compactedTo(), "this member has " + own + samples.entrySet().stream()
          .map(other -> ", " + Long.toHexString(other.getKey().id()) + " has " + other.getValue()).collect(joining())));
    }
  }

  CompletableFuture<Result> result() {
    return result;
  }
}
