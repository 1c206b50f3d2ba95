package dev.keelson.acceptance.history;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.history.Violation.Promise;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.api.proto.etcd.LeaseRevokeRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * Has one key at a time that hangs on a lease, keeps it alive for a while, and then revokes the lease or looks on
 * until it has ended.
 *
 * <p>A lease that was renewed may not end before its time has passed since the renewal was sent. So an answer that says
 * that it has, and comes earlier, is wrong, however slow the machine is.
 */
final class LeaseClient implements AutoCloseable {
  static final String PREFIX = "l/";

  private static final int TTL_SECONDS = 3;
  private static final int RENEWALS_MAX = 80;
  private static final int LOOKING_ON = -1;
  private static final Duration BETWEEN_CALLS = Duration.ofMillis(100);

  private final FailoverClient client;
  private final Findings findings;
  private final RandomGenerator random;
  private final String prefix;
  private Optional<Held> held = Optional.empty();
  private int sequence;

  /** @param safeUntil the monotonic time before which the key cannot go away */
  private record Held(long lease, ByteString key, long safeUntil, int renewalsLeft) {}

  LeaseClient(FailoverClient client, int ordinal, Findings findings, RandomGenerator random) {
    this.client = client;
    this.findings = findings;
    this.random = random;
    this.prefix = PREFIX + ordinal + "/";
  }

  void callOne() {
    held = held.isEmpty() ? take() : use(held.get());
    LockSupport.parkNanos(BETWEEN_CALLS.toNanos());
  }

  /** How many leases there were. */
  int count() {
    return sequence;
  }

  private Optional<Held> take() {
    long lease = random.nextLong(1, Long.MAX_VALUE);
    var key = ByteString.copyFromUtf8(prefix + sequence++);
    long sent = System.nanoTime();
    return client.call(wire -> {
      wire.lease().leaseGrant(LeaseGrantRequest.newBuilder().setID(lease).setTTL(TTL_SECONDS).build());
      return wire.kv().put(PutRequest.newBuilder().setKey(key).setLease(lease).build());
    }).map(_ -> new Held(lease, key, after(sent), random.nextInt(RENEWALS_MAX)));
  }

  private Optional<Held> use(Held now) {
    if (now.renewalsLeft() == 0 && random.nextBoolean()) {
      revoke(now);
      return Optional.empty();
    }
    var next = now.renewalsLeft() > 0 ? renew(now) : Optional.of(now);
    if (next.isEmpty() || client.call(wire -> isThere(wire, now.key())).orElse(true)) {
      return next;
    }
    check(next.get(), "its key is gone");
    return Optional.empty();
  }

  private Optional<Held> renew(Held now) {
    long sent = System.nanoTime();
    var renewed = client.call(wire -> wire.keepAlive(now.lease()).getTTL());
    if (renewed.isPresent() && renewed.get() <= 0) {
      check(now, "a renewal says that it has ended");
      return Optional.empty();
    }
    // Once it was renewed for the last time, nothing but its time may end it.
    return Optional.of(new Held(now.lease(), now.key(), renewed.isPresent() ? after(sent) : now.safeUntil(),
        now.renewalsLeft() == 1 ? LOOKING_ON : now.renewalsLeft() - 1));
  }

  private void check(Held lease, String what) {
    long early = lease.safeUntil() - System.nanoTime();
    if (early > 0) {
      findings.add(Promise.LEASES_HOLD, "lease %x of %s, %d ms before it may end: %s".formatted(
          lease.lease(), lease.key().toStringUtf8(), Duration.ofNanos(early).toMillis(), what));
    }
  }

  private void revoke(Held now) {
    var request = LeaseRevokeRequest.newBuilder().setID(now.lease()).build();
    var revoked = client.call(wire -> wire.lease().leaseRevoke(request));
    if (revoked.isPresent() && client.call(wire -> isThere(wire, now.key())).orElse(false)) {
      findings.add(Promise.LEASES_END, now.key().toStringUtf8() + " is there after its lease was revoked");
    }
  }

  private static long after(long sent) {
    return sent + Duration.ofSeconds(TTL_SECONDS).toNanos();
  }

  private static boolean isThere(Wire wire, ByteString key) {
    return wire.kv().range(RangeRequest.newBuilder().setKey(key).setCountOnly(true).build()).getCount() > 0;
  }

  /** Once its thread has ended. */
  @Override
  public void close() {
    client.close();
  }
}
