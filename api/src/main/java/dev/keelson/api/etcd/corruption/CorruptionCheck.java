package dev.keelson.api.etcd.corruption;

import dev.keelson.api.etcd.call.Proposals;
import dev.keelson.api.etcd.config.CorruptionSettings;
import dev.keelson.base.Causes;
import dev.keelson.raft.FaultHandler;
import dev.keelson.store.command.Command;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.model.Alarm;
import dev.keelson.store.model.DamagedData;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares hashes with the other members at the start, periodically and after compactions, as configured. On a
 * mismatch, it raises the CORRUPT alarm or stops this member. Its loop schedules the checks.
 */
public final class CorruptionCheck {
  private static final Logger LOG = LoggerFactory.getLogger(CorruptionCheck.class);

  /** etcd's message, which runbooks search for. */
  public static final String INCONSISTENT = "found data inconsistency with peers";
  private static final Duration FIRST_RETRY = Duration.ofSeconds(5);
  /** The member id in an alarm that blames no member. etcd uses the same. */
  private static final long NOBODY = 0;

  private final CorruptionSettings settings;
  private final PeerHashes hashes;
  private final Proposals proposals;
  private final FaultHandler faults;
  private final Loop loop;

  public CorruptionCheck(
      CorruptionSettings settings, PeerHashes hashes, Proposals proposals, FaultHandler faults, Loop loop) {
    this.settings = settings;
    this.hashes = hashes;
    this.proposals = proposals;
    this.faults = faults;
    this.loop = loop;
  }

  /**
   * Blocks for the initial check, if there is one, and starts the others.
   *
   * @return completes when the first periodic check has ended, with any verdict
   * @throws IOException if the initial check has found a difference
   */
  public CompletableFuture<Void> start() throws IOException {
    boolean isConfirmed = settings.initial() && checkInitially() == Verdict.CONFIRMED;
    if (settings.compactionInterval().isPositive()) {
      long compactedTo = compactedTo();
      loop.post(() -> awaitCompaction(compactedTo));
    }
    var interval = settings.interval().orElse(Duration.ZERO);
    if (interval.isPositive() && !isConfirmed) {
      return checkEvery(interval, FIRST_RETRY);
    }
    if (interval.isPositive()) {
      loop.post(() -> checkAfter(interval, interval, FIRST_RETRY));
    }
    return CompletableFuture.completedFuture(null);
  }

  private Verdict checkInitially() throws IOException {
    var result = hashes.compare().exceptionally(CorruptionCheck::failed).join();
    switch (result.verdict()) {
      case CONFIRMED -> LOG.info("initial corruption checking passed; no corruption");
      case OPEN -> LOG.warn("too few members can compare their hashes yet, so this one starts unchecked: {}",
          result.evidence());
      case OUTVOTED -> throw new DamagedData(outvotedMessage(result));
      case SPLIT -> throw new IOException(splitMessage(result));
    }
    return result.verdict();
  }

  /** An inconclusive check is retried early, with exponential backoff because each check reads all keys. */
  private CompletableFuture<Void> checkEvery(Duration interval, Duration retry) {
    return check().thenAcceptAsync(result -> {
      boolean isInconclusive = result.verdict() == Verdict.OPEN;
      var pause = isInconclusive ? Collections.min(List.of(retry, interval)) : interval;
      checkAfter(pause, interval, isInconclusive ? pause.multipliedBy(2) : FIRST_RETRY);
    }, loop::post);
  }

  private void checkAfter(Duration pause, Duration interval, Duration retry) {
    loop.after(pause, () -> {
      var _ = checkEvery(interval, retry);
    });
  }

  /** Polls until the compacted revision differs from {@code checked}, that of the last conclusive check. */
  private void awaitCompaction(long checked) {
    loop.after(settings.compactionInterval(), () -> {
      if (compactedTo() == checked) {
        awaitCompaction(checked);
        return;
      }
      var _ = check().thenAcceptAsync(
          result -> awaitCompaction(result.verdict() == Verdict.OPEN ? checked : result.compactedTo()), loop::post);
    });
  }

  private long compactedTo() {
    try (var view = hashes.store().view()) {
      return view.compactedTo();
    }
  }

  /** Never fails: an alarm that could not be raised makes the check inconclusive. */
  private CompletableFuture<HashPoll.Result> check() {
    return hashes.compare().thenCompose(result -> actOn(result).thenApply(_ -> result))
        .exceptionally(CorruptionCheck::failed);
  }

  private CompletableFuture<?> actOn(HashPoll.Result result) {
    if (result.verdict() == Verdict.SPLIT) {
      return raiseAlarm(NOBODY, splitMessage(result));
    }
    if (result.verdict() == Verdict.OUTVOTED) {
      if (!settings.stops()) {
        return raiseAlarm(hashes.memberId(), outvotedMessage(result));
      }
      faults.fault("this member's keys differ from those of the majority", new DamagedData(outvotedMessage(result)));
    }
    return CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<?> raiseAlarm(long member, String cause) {
    LOG.error("raising the CORRUPT alarm: {}", cause);
    return proposals.submit(new Command.RaiseAlarm(new Alarm(member, Alarm.Kind.CORRUPT)));
  }

  private static String outvotedMessage(HashPoll.Result result) {
    return INCONSISTENT + ": " + result.evidence() + "; replace this member";
  }

  private static String splitMessage(HashPoll.Result result) {
    return INCONSISTENT + ", and no majority agrees: " + result.evidence()
        + "; choose the right member with 'etcdctl endpoint hashkv', and replace the others";
  }

  private static HashPoll.Result failed(Throwable failure) {
    LOG.warn("failed to check this member's keys for corruption: {}", Causes.of(failure));
    return new HashPoll.Result(Verdict.OPEN, 0, Causes.of(failure));
  }
}
