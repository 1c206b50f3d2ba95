package dev.keelson.orchestrator.client.election;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes part in a leader election until it is closed, and runs the leader's tasks while it leads. One thread.
 *
 * <p>As in client-go, a candidate takes over when it has not seen the record change for the duration of a lease, by its
 * own clock.
 */
public final class Election implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Election.class);

  private final ApiClient client;
  private final ObjectKey key;
  private final String identity;
  private final ElectionTimes terms;
  private final InstantSource clock;
  private final Supplier<AutoCloseable> work;
  private final BooleanSupplier afterRenewal;
  private final Thread thread;
  private Optional<AutoCloseable> leading = Optional.empty();
  private Instant renewed = Instant.MIN;
  private String seenVersion = "";
  private Instant seen = Instant.MIN;
  private Optional<ObjectNode> own = Optional.empty(); // the lease as this candidate has written it last

  private Election(ApiClient client, ObjectKey key, String identity, ElectionTimes terms, InstantSource clock,
      Supplier<AutoCloseable> work, BooleanSupplier afterRenewal) {
    this.afterRenewal = afterRenewal;
    this.client = client;
    this.key = key;
    this.identity = identity;
    this.terms = terms;
    this.clock = clock;
    this.work = work;
    this.thread = Thread.ofVirtual().name("election " + key.name()).unstarted(this::run);
  }

  /**
   * Begins to stand.
   *
   * @param key of the Lease
   * @param identity unlike every other candidate's
   * @param work begins the leader's work, and gives what ends it
   */
  public static Election start(ApiClient client, ObjectKey key, String identity, ElectionTimes terms,
      InstantSource clock, Supplier<AutoCloseable> work) {
    return start(client, key, identity, terms, clock, work, () -> true);
  }

  /**
   * The same with a task that runs each time the lease is acquired or renewed. If it returns false, this candidate
   * cannot do the leader's work: it gives the lease back, and lets the others try first.
   */
  public static Election start(ApiClient client, ObjectKey key, String identity, ElectionTimes terms,
      InstantSource clock, Supplier<AutoCloseable> work, BooleanSupplier afterRenewal) {
    var election = new Election(client, key, identity, terms, clock, work, afterRenewal);
    election.thread.start();
    return election;
  }

  /** Ends the leader's work and gives the lease back, so that another can follow at once. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join(terms.retry());
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      while (true) {
        Thread.sleep(attempt());
      }
    } catch (InterruptedException ending) {
      var held = leading.isPresent();
      stepBack("shutting down");
      if (held) {
        giveBack();
      }
    }
  }

  /** A single failure must not leave the cluster without a leader. Returns the pause until the next attempt. */
  private Duration attempt() {
    try {
      return round();
    } catch (RuntimeException broken) {
      LOG.error("Leader election for lease {} failed; will retry in {}", key, terms.retry(), broken);
      return terms.retry();
    }
  }

  private Duration round() {
    boolean held = renew() || hold();
    if (held) {
      renewed = clock.instant();
      if (leading.isEmpty()) {
        LOG.info("{} became the leader of lease {}", identity, key);
        leading = Optional.of(work.get());
      }
      if (!afterRenewal.getAsBoolean()) {
        stepBack("it cannot do the leader's work");
        giveBack();
        return terms.renewDeadline();
      }
    } else if (leading.isPresent() && isOver(renewed, terms.renewDeadline())) {
      stepBack("the lease could not be renewed");
    }
    return held ? terms.renewal() : terms.retry();
  }

  /** A leader knows the stored record as long as no other client writes it, so it need not read it first. */
  private boolean renew() {
    var known = own;
    own = Optional.empty();
    try {
      return leading.isPresent() && known.isPresent() && write(known.get(), false);
    } catch (Unreachable broken) {
      LOG.debug("{}: {}", key, broken.getMessage());
      return false;
    }
  }

  private boolean isOver(Instant since, Duration time) {
    return since.equals(Instant.MIN) || !clock.instant().isBefore(since.plus(time));
  }

  /** Whether the lease is ours now. */
  private boolean hold() {
    try {
      var lease = client.get(ResourceTypes.LEASES, key);
      var holder = lease.path("spec").path("holderIdentity").asText("");
      observe(lease);
      if (holder.equals(identity)) {
        return write(lease, false);
      }
      if (leading.isPresent()) {
        stepBack(holder + " holds the lease");
        return false;
      }
      return (holder.isEmpty() || ends(lease)) && write(lease, true);
    } catch (Refusal refused) {
      return refused.reason() == Reason.NOT_FOUND && create();
    } catch (Unreachable broken) {
      LOG.debug("{}: {}", key, broken.getMessage());
      return false;
    }
  }

  /**
   * Whether the leader's time is over. When that is near it is waited for, instead of looking again a retry later; a
   * leader that renews meanwhile stays, since the lease is then not the one that is written over.
   */
  private boolean ends(ObjectNode lease) {
    var end = seen.plus(leaseTime(lease));
    var left = Duration.between(clock.instant(), end);
    if (left.isPositive() && left.compareTo(terms.retry()) < 0) {
      LockSupport.parkNanos(left.toNanos());
    }
    return !Thread.currentThread().isInterrupted() && !clock.instant().isBefore(end);
  }

  private void observe(ObjectNode lease) {
    var version = Metadata.resourceVersion(lease);
    if (!version.equals(seenVersion)) {
      seenVersion = version;
      seen = clock.instant();
    }
  }

  private Duration leaseTime(ObjectNode lease) {
    return Duration.ofSeconds(lease.path("spec").path("leaseDurationSeconds").asLong(terms.lease().toSeconds()));
  }

  private boolean write(ObjectNode lease, boolean isNew) {
    var spec = lease.withObjectProperty("spec");
    var now = Times.micros(clock.instant());
    if (isNew) {
      spec.put("acquireTime", now).put("leaseTransitions", spec.path("leaseTransitions").asInt(0) + 1);
    }
    spec.put("holderIdentity", identity).put("leaseDurationSeconds", terms.lease().toSeconds()).put("renewTime", now);
    try {
      var written = client.update(ResourceTypes.LEASES, lease);
      observe(written);
      own = Optional.of(written);
      return true;
    } catch (Refusal lost) {
      LOG.debug("{}: {}", key, lost.text());
      return false;
    }
  }

  private boolean create() {
    var lease = JsonNodeFactory.instance.objectNode();
    lease.putObject("metadata").put("name", key.name()).put("namespace", key.namespace());
    var now = Times.micros(clock.instant());
    lease.putObject("spec").put("holderIdentity", identity).put("leaseDurationSeconds", terms.lease().toSeconds())
        .put("acquireTime", now).put("renewTime", now).put("leaseTransitions", 0);
    try {
      observe(client.create(ResourceTypes.LEASES, key.namespace(), lease));
      return true;
    } catch (Refusal lost) {
      LOG.debug("{}: {}", key, lost.text());
      return false;
    }
  }

  private void stepBack(String why) {
    var work = leading;
    leading = Optional.empty();
    work.ifPresent(held -> {
      LOG.warn("{} is no longer the leader of lease {}: {}", identity, key, why);
      try {
        held.close();
      } catch (Exception failed) {
        LOG.error("Failed to stop the leader's work for lease {}", key, failed);
      }
    });
  }

  private void giveBack() {
    try {
      var lease = client.get(ResourceTypes.LEASES, key);
      if (lease.path("spec").path("holderIdentity").asText("").equals(identity)) {
        lease.withObjectProperty("spec").put("holderIdentity", "").put("leaseDurationSeconds", 1);
        client.update(ResourceTypes.LEASES, lease);
      }
    } catch (Refusal | Unreachable left) {
      LOG.debug("Failed to release lease {}; it will expire", key);
    }
  }
}
