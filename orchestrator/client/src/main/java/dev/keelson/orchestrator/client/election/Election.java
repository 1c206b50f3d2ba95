package dev.keelson.orchestrator.client.election;

import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Wait;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes part in a leader election until it is closed, and runs the leader's tasks while it leads. The worker
 * "election" owns all mutable fields; {@link #close} is for any thread.
 *
 * <p>As in client-go, a candidate takes over when it has not seen the record change for the duration of a lease, by its
 * own clock. {@link Takeover} may allow it earlier. A watch only ends the pause between two attempts, so the election
 * also works while that watch is broken.
 */
public final class Election implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Election.class);

  private final ApiClient client;
  private final ObjectKey key;
  private final String identity;
  private final ElectionTimes configured;
  private final Takeover takeover;
  private final InstantSource clock;
  private final Supplier<AutoCloseable> work;
  private final BooleanSupplier afterRenewal;
  private final Worker worker;
  private final TypedInformer<Lease> watch;
  private final Runnable stopListening;
  private ElectionTimes granted; // the times with which the lease was written last
  private long pausedUntilNanos = SystemTime.CLOCK.monotonicNanos(); // no change of the lease ends this pause
  private boolean isWatching;
  private boolean isStoreFull; // a full store has refused a write in this round
  private boolean leadsWithoutWrite;
  private Duration standbyPause = Duration.ZERO;
  private Optional<AutoCloseable> leading = Optional.empty();
  private Instant renewedAt = Instant.MIN;
  private String seenVersion = "";
  private Instant seenAt = Instant.MIN;
  private Optional<Lease> ownLease = Optional.empty(); // the lease as this candidate has written it last

  private Election(ApiClient client, Candidate candidate, InstantSource clock, Supplier<AutoCloseable> work,
      BooleanSupplier afterRenewal) {
    this.afterRenewal = afterRenewal;
    this.client = client;
    this.key = candidate.lease();
    this.identity = candidate.identity();
    this.configured = candidate.times();
    this.granted = configured;
    this.takeover = candidate.takeover();
    this.clock = clock;
    this.work = work;
    var selection = new Selection(key.namespace(), "", "metadata.name=" + key.name());
    this.watch = TypedInformer.start(client, Lease.TYPE, selection, new Random(identity.hashCode()));
    this.worker = Workers.SYSTEM.named("election").cleanUp(() -> resign("shutting down")).build(this::attempt);
    this.stopListening = takeover.listen(worker::wake);
  }

  /**
   * Joins the election.
   *
   * @param work starts the leader's work, and returns the handle that stops it
   */
  public static Election start(ApiClient client, Candidate candidate, InstantSource clock,
      Supplier<AutoCloseable> work) {
    return start(client, candidate, clock, work, () -> true);
  }

  /**
   * Joins the election with a task that runs each time the lease is acquired or renewed. If it returns false, this
   * candidate cannot do the leader's work: it gives the lease back, and lets the others try first.
   */
  public static Election start(ApiClient client, Candidate candidate, InstantSource clock,
      Supplier<AutoCloseable> work, BooleanSupplier afterRenewal) {
    var election = new Election(client, candidate, clock, work, afterRenewal);
    election.watch.listen((_, lease) -> {
      if (lease.filter(changed -> holder(changed).equals(election.identity)).isEmpty()) {
        election.worker.wake();
      }
    });
    election.worker.start();
    return election;
  }

  /** Stops the leader's work and releases the lease, so that another candidate can take over at once. */
  @Override
  public void close() {
    worker.cancel();
    watch.close();
    stopListening.run();
    try {
      var _ = worker.awaitEnd(configured.retry());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs one round and catches all exceptions, so that a single failure does not leave the cluster leaderless. */
  private Next attempt() {
    var paused = Duration.ofNanos(pausedUntilNanos - SystemTime.CLOCK.monotonicNanos());
    if (paused.isPositive()) {
      return Next.after(paused);
    }
    isWatching = watch.synced().isDone();
    try {
      return Next.after(round());
    } catch (RuntimeException broken) {
      LOG.error("Leader election for lease {} failed; will retry in {}", key, configured.retry(), broken);
      return Next.after(configured.retry());
    }
  }

  /** Returns the pause until the next attempt. */
  private Duration round() {
    if (takeover.isFencedOut()) {
      stepDown("the store rejects its writes");
    }
    if (takeover.isLeaving()) {
      resign("its server is short of disk space, or its machine is shutting down");
      return configured.retry();
    }
    standbyPause = configured.retry();
    var began = clock.instant();
    isStoreFull = false;
    boolean written = renew() || acquireOrRenew();
    leadsWithoutWrite = !written && isStoreFull && mayLeadWithoutWrite();
    boolean held = written || leadsWithoutWrite;
    if (held && hasElapsed(began, granted.renewDeadline())) {
      return Duration.ZERO; // the response is so late that another candidate may have the lease by now
    }
    if (held) {
      renewedAt = clock.instant();
      if (leading.isEmpty()) {
        LOG.info("{} became the leader of lease {}", identity, key);
        leading = Optional.of(work.get());
      }
      if (!afterRenewal.getAsBoolean()) {
        resign("it cannot do the leader's work");
        pausedUntilNanos = SystemTime.CLOCK.monotonicNanos() + configured.renewDeadline().toNanos();
        return configured.renewDeadline();
      }
    } else if (leading.isPresent() && hasElapsed(renewedAt, granted.renewDeadline())) {
      stepDown("the lease could not be renewed");
    }
    return held ? granted.renewal() : standbyPause;
  }

  /** Renews without reading first, from the lease last written. Fails if another client has written it since. */
  private boolean renew() {
    var known = ownLease;
    ownLease = Optional.empty();
    try {
      return leading.isPresent() && known.isPresent() && write(known.get(), false);
    } catch (Unreachable broken) {
      LOG.debug("{}: {}", key, broken.getMessage());
      return false;
    }
  }

  /** Whether to lead although the store is full. The linearizable read also proves contact with a majority. */
  private boolean mayLeadWithoutWrite() {
    try {
      var lease = client.find(Lease.TYPE, key).orElseGet(Lease::empty);
      return takeover.leadsWhileStoreIsFull(lease, holder(lease), identity, clock.instant());
    } catch (Refusal | Unreachable failed) {
      LOG.debug("{}: {}", key, failed.getMessage());
      return false;
    }
  }

  private boolean hasElapsed(Instant since, Duration time) {
    return since.equals(Instant.MIN) || !clock.instant().isBefore(since.plus(time));
  }

  /** Reads the lease and tries to acquire or renew it. Returns whether this candidate holds it now. */
  private boolean acquireOrRenew() {
    try {
      var found = client.find(Lease.TYPE, key);
      if (found.isEmpty()) {
        return leading.isPresent() ? create() : takeover.acquire(this::create);
      }
      var lease = found.get();
      var holder = holder(lease);
      observe(lease);
      if (holder.equals(identity)) {
        return leading.isPresent() ? write(lease, false) : takeover.acquire(() -> write(lease, false));
      }
      if (leading.isPresent() && !leadsWithoutWrite) {
        stepDown(holder + " holds the lease");
        return false;
      }
      return holder.isEmpty() ? takeover.acquire(() -> write(lease, true)) : tryTakeOver(lease, holder);
    } catch (Refusal | Unreachable failed) {
      LOG.debug("{}: {}", key, failed.getMessage());
      return false;
    }
  }

  private boolean tryTakeOver(Lease lease, String holder) {
    if (takeover.mayTakeEarly(lease, holder, clock.instant())) {
      LOG.info("Taking lease {} before it expires: the server of its holder {} has stopped responding", key, holder);
    } else if (!hasExpired(lease)) {
      standbyPause = untilOverdue(lease);
      return false;
    }
    boolean acquired = takeover.acquire(() -> write(lease, true));
    if (acquired) {
      takeover.recordHandover(clock.instant());
    }
    return acquired;
  }

  /** Returns the pause until the holder's renewal is overdue, or the retry period while there is no watch. */
  private Duration untilOverdue(Lease lease) {
    var maxWait = Collections.min(List.of(configured.renewal().plus(configured.retry()), leaseTime(lease)));
    var left = Duration.between(clock.instant(), seenAt.plus(maxWait));
    return isWatching && left.compareTo(configured.retry()) > 0 ? left : configured.retry();
  }

  private static String holder(Lease lease) {
    return lease.spec().holderIdentity().orElse("");
  }

  /**
   * Whether the holder's lease has expired. Waits for an expiry that is closer than the next retry. If the holder
   * renews meanwhile, the takeover fails with a version conflict.
   */
  private boolean hasExpired(Lease lease) {
    var end = seenAt.plus(leaseTime(lease));
    var left = Duration.between(clock.instant(), end);
    var maxWait = left.isPositive() && left.compareTo(configured.retry()) < 0 ? left : Duration.ZERO;
    try {
      return Wait.atMost(maxWait).every(maxWait).until(() -> !clock.instant().isBefore(end))
          && !Thread.currentThread().isInterrupted();
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void observe(Lease lease) {
    var version = lease.metadata().resourceVersion();
    if (!version.equals(seenVersion)) {
      seenVersion = version;
      seenAt = clock.instant();
    }
  }

  private Duration leaseTime(Lease lease) {
    return Duration.ofSeconds(lease.spec().leaseDurationSeconds().orElse(leaseSeconds(configured)));
  }

  private static int leaseSeconds(ElectionTimes times) {
    return Math.toIntExact(times.lease().toSeconds());
  }

  private boolean write(Lease lease, boolean isTakeover) {
    var spec = lease.editSpec();
    var now = clock.instant();
    if (isTakeover) {
      spec.setAcquireTime(now).setLeaseTransitions(spec.leaseTransitions().orElse(0) + 1);
    }
    var times = takeover.times(configured);
    spec.setHolderIdentity(identity).setLeaseDurationSeconds(leaseSeconds(times)).setRenewTime(now);
    takeover.annotate(lease, identity);
    try {
      var written = client.update(Lease.TYPE, lease);
      observe(written);
      ownLease = Optional.of(written);
      granted = times;
      return true;
    } catch (Refusal refusal) {
      isStoreFull = refusal.isStoreFull();
      LOG.debug("{}: {}", key, refusal.text());
      return false;
    }
  }

  private boolean create() {
    var lease = Lease.empty();
    lease.editMetadata().setName(key.name()).setNamespace(key.namespace());
    var now = clock.instant();
    lease.editSpec().setHolderIdentity(identity).setLeaseDurationSeconds(leaseSeconds(configured))
        .setAcquireTime(now).setRenewTime(now).setLeaseTransitions(0);
    takeover.annotate(lease, identity);
    try {
      observe(client.create(Lease.TYPE, key.namespace(), lease));
      granted = configured;
      return true;
    } catch (Refusal refusal) {
      isStoreFull = refusal.isStoreFull();
      LOG.debug("{}: {}", key, refusal.text());
      return false;
    }
  }

  private void resign(String why) {
    if (leading.isPresent()) {
      stepDown(why);
      releaseLease();
    }
  }

  private void stepDown(String why) {
    var work = leading;
    leading = Optional.empty();
    work.ifPresent(held -> {
      takeover.recordHandover(clock.instant());
      LOG.warn("{} is no longer the leader of lease {}: {}", identity, key, why);
      try {
        held.close();
      } catch (Exception failed) {
        LOG.error("Failed to stop the leader's work for lease {}", key, failed);
      }
    });
  }

  private void releaseLease() {
    try {
      var lease = client.get(Lease.TYPE, key);
      if (holder(lease).equals(identity)) {
        lease.editSpec().setHolderIdentity("").setLeaseDurationSeconds(1);
        client.update(Lease.TYPE, lease);
      }
    } catch (Refusal | Unreachable left) {
      LOG.debug("Failed to release lease {}; it will expire", key);
    }
  }
}
