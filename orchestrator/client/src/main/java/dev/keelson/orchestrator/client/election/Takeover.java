package dev.keelson.orchestrator.client.election;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Lets a candidate take a Lease before it expires, when the holder's server is lost. It belongs to one election, whose
 * thread owns it.
 *
 * <p>A holder agrees to that with an annotation. Other candidates keep annotations when they take the Lease, so it
 * counts only if it names the current holder.
 */
public final class Takeover {
  private static final String ANNOTATION = "keelson.dev/holder-server";

  /** After a takeover, hung holders get the whole lease time, so that repeated stalls do not move the work around. */
  private static final Duration BACKOFF = Duration.ofMinutes(10);

  private static final int SINGLE_SERVER_FACTOR = 4;

  private final Optional<ServerHealth> servers;
  private final Optional<Fence> fence;
  private Instant backoffUntil = Instant.MIN;
  private boolean hasLed;

  private Takeover(Optional<ServerHealth> servers, Optional<Fence> fence) {
    this.servers = servers;
    this.fence = fence;
  }

  /** Takes over only an expired Lease, as client-go does. */
  public static Takeover onExpiry() {
    return new Takeover(Optional.empty(), Optional.empty());
  }

  /** Takes over early from a hung or down server. Suits work that consists of API writes, which can be fenced. */
  public static Takeover fenced(ServerHealth servers, Fence fence) {
    return new Takeover(Optional.of(servers), Optional.of(fence));
  }

  /** Takes over early from a down server. Suits work that cannot be fenced but is harmless on an isolated server. */
  public static Takeover whenDown(ServerHealth servers) {
    return new Takeover(Optional.of(servers), Optional.empty());
  }

  /** Returns the client that the leader's work must use. Call it when that work starts. */
  public ApiClient guard(ApiClient client) {
    return fence.map(each -> each.guard(client)).orElse(client);
  }

  Runnable listen(Runnable changed) {
    return servers.map(each -> each.listen(changed)).orElse(() -> {});
  }

  /**
   * Lengthens the times on a cluster's only server, to save disk writes. That is safe: no candidate can work while it
   * is down, and after a restart it takes its Leases back at once.
   */
  ElectionTimes times(ElectionTimes configured) {
    return fence.isEmpty() || servers.filter(ServerHealth::isAlone).isEmpty() ? configured : new ElectionTimes(
        configured.lease().multipliedBy(SINGLE_SERVER_FACTOR), configured.renewDeadline()
        .multipliedBy(SINGLE_SERVER_FACTOR), configured.retry());
  }

  void annotate(Lease lease, String identity) {
    servers.ifPresent(each -> lease.editMetadata().editAnnotations().put(ANNOTATION, each.self() + "/" + identity));
  }

  /** Whether another holder's Lease may be taken now. */
  boolean mayTakeEarly(Lease lease, String holder, Instant now) {
    var parts = lease.annotation(ANNOTATION).split("/", 2);
    if (servers.isEmpty() || parts.length != 2 || !parts[1].equals(holder)) {
      return false;
    }
    if (parts[0].equals(servers.get().self())) {
      return !hasLed; // the holder is this server's previous process
    }
    return switch (servers.get().stateOf(parts[0])) {
      case NOT_LOST -> false;
      case HUNG -> fence.isPresent() && now.isAfter(backoffUntil);
      case DOWN -> true;
    };
  }

  /**
   * Whether this candidate leads while a full store rejects all Lease writes. The holder continues. If there is no
   * holder, the server whose member leads the store stands in; if the holder is down, any candidate may. Fenced work
   * stops.
   */
  boolean leadsWhileStoreIsFull(Lease lease, String holder, String identity, Instant now) {
    return fence.isEmpty() && servers.isPresent()
        && (holder.isEmpty() ? servers.get().leadsStore() : holder.equals(identity)
            || mayTakeEarly(lease, holder, now));
  }

  /** Records that this candidate has taken the Lease from another holder, or has lost it. */
  void recordHandover(Instant now) {
    backoffUntil = now.plus(BACKOFF);
  }

  /**
   * Writes the Lease, and then fences the former leader. The token is read first: a candidate that stalls in between,
   * and loses the Lease meanwhile, must not fence its successor.
   */
  boolean acquire(BooleanSupplier writeLease) {
    long token = fence.map(Fence::read).orElse(0L);
    boolean acquired = writeLease.getAsBoolean() && fence.map(each -> each.claim(token)).orElse(true);
    hasLed |= acquired;
    return acquired;
  }

  boolean isLeaving() {
    return servers.filter(ServerHealth::isLeaving).isPresent();
  }

  boolean isFencedOut() {
    return fence.filter(Fence::isLost).isPresent();
  }
}
