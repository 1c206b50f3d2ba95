package dev.keelson.raft.membership;

import dev.keelson.raft.FaultHandler;
import dev.keelson.raft.wire.ConnectionClosed;
import dev.keelson.raft.wire.Links;
import dev.keelson.raft.wire.Method;
import dev.keelson.store.loop.Loop;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a member whose log is empty. Either it is new, or its disk was replaced, and then it has lost entries that it
 * acknowledged and must not count for any majority. So before it accepts requests from another member, it asks that
 * member whether it is known. Only the replica's loop calls it.
 */
public final class EmptyMemberCheck {
  private static final Logger LOG = LoggerFactory.getLogger(EmptyMemberCheck.class);

  /** The delay between queries to a member that cannot be reached yet. */
  private static final Duration PAUSE = Duration.ofMillis(50);

  /** The number of attempts after which Raft has abandoned the message that waits for the check. */
  private static final int TRIES_MAX = 60;

  /** The number of consecutive closed connections, each followed by a successful probe, that rules out an accident. */
  private static final int DISCONNECTS_MIN = 10;

  private final Loop loop;
  private final Links links;
  private final long selfId;
  private final FaultHandler faults;
  private final BooleanSupplier empty;
  private final Map<Long, CompletableFuture<Void>> admissions = new HashMap<>();

  /** @param empty whether this member has neither log nor state; if it has, all requests are accepted */
  public EmptyMemberCheck(Loop loop, Links links, long selfId, FaultHandler faults, BooleanSupplier empty) {
    this.loop = loop;
    this.links = links;
    this.selfId = selfId;
    this.faults = faults;
    this.empty = empty;
  }

  /** Whether the check is needed at all. */
  public boolean isEmpty() {
    return empty.getAsBoolean();
  }

  /** Completes when the member's messages may be accepted. Never completes if it has seen this member run before. */
  public CompletableFuture<Void> query(long memberId) {
    loop.assertOwned();
    CompletableFuture<Void> known = admissions.get(memberId);
    if (known != null && !known.isCompletedExceptionally()) {
      return known;
    }
    CompletableFuture<Void> admitted = new CompletableFuture<>();
    admissions.put(memberId, admitted);
    query(memberId, admitted, TRIES_MAX, 0);
    return admitted;
  }

  private void query(long memberId, CompletableFuture<Void> admitted, int tries, int disconnects) {
    if (tries == 0) {
      LOG.warn("member {} did not respond to the check whether this new member has run before",
          Long.toHexString(memberId));
      admitted.completeExceptionally(new IllegalStateException(
          "this new member cannot accept requests until the sender responds to its startup check"));
      return;
    }
    byte[] self = ByteBuffer.allocate(Long.BYTES).putLong(selfId).array();
    loop.deliver(links.call(memberId, Method.REMEMBER, self), (response, failure) -> {
      if (response != null && response[0] == 0) {
        admitted.complete(null);
      } else if (response != null) {
        refuse(memberId);
      } else if (failure instanceof ConnectionClosed) {
        onDisconnected(memberId, admitted, tries, disconnects + 1);
      } else {
        retry(memberId, admitted, tries, 0); // a slow or unreachable member proves nothing
      }
    });
  }

  private void retry(long memberId, CompletableFuture<Void> admitted, int tries, int disconnects) {
    loop.after(PAUSE, () -> query(memberId, admitted, tries - 1, disconnects));
  }

  /** Detects a peer of Keelson's first release, which disconnects after this query but responds to a probe. */
  private void onDisconnected(long memberId, CompletableFuture<Void> admitted, int tries, int disconnects) {
    loop.deliver(links.probe(memberId), (_, unreachable) -> {
      if (unreachable == null && disconnects >= DISCONNECTS_MIN) {
        admitted.complete(null);
      } else {
        retry(memberId, admitted, tries, unreachable == null ? disconnects : 0);
      }
    });
  }

  private void refuse(long memberId) {
    faults.fault("this member has lost its data", new IllegalStateException(
        "member %x has already been bootstrapped according to member %x, but its data directory is new, so the"
            .formatted(selfId, memberId)
            + " cluster could lose acknowledged writes. Remove it (keelson-etcdctl member remove %x), add it again"
            .formatted(selfId) + " (keelson-etcdctl"
            + " member add), and start it with an empty --data-dir and --initial-cluster-state existing"));
  }
}
