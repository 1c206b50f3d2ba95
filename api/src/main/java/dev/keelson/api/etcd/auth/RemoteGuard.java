package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.call.Readers;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.etcd.quota.Cost;
import dev.keelson.api.etcd.quota.Quota;
import dev.keelson.api.proto.etcd.AlarmRequest;
import dev.keelson.api.proto.etcd.DefragmentRequest;
import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import dev.keelson.api.proto.etcd.LeaseLeasesRequest;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveRequest;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.StatusRequest;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.serving.grpc.CallContext;
import dev.keelson.serving.owner.Connection;
import dev.keelson.serving.owner.OwnerQueries;
import dev.keelson.store.Store;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import io.grpc.Attributes;
import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces a {@link Reservation} on clients without TLS, whether or not authentication is enabled. Request types that
 * are not listed here are refused. Thread-safe.
 */
public final class RemoteGuard {
  /** Starts with etcd's error message, which clients match against. */
  public static final String REFUSAL = EtcdError.PERMISSION_DENIED.text() + ": over http://, only root and the server's"
      + " own user, on its machine and outside containers, can bypass the permissions of Kubernetes; use sudo there,"
      + " use an https:// client URL, or start the server with --insecure-client-urls";
  static final Status REFUSED = Status.PERMISSION_DENIED.withDescription(REFUSAL);
  private static final Status RESERVED_SPACE = EtcdError.NO_SPACE.status().augmentDescription("the second half of the"
      + " quota is reserved for Kubernetes and for root: have the store compacted, or --quota-backend-bytes raised");

  private static final Logger LOG = LoggerFactory.getLogger(RemoteGuard.class);
  private static final CompletableFuture<Boolean> YES = CompletableFuture.completedFuture(true);
  /**
   * Each lease check reads all keys of the lease. After this many, it is cheaper to look up whether the client is an
   * administrator, who needs no checks.
   */
  private static final int LEASE_CHECKS_BEFORE_LOOKUP = 100;

  /** One thread, which exits when idle. Each connection queues at most one task. */
  private final Executor lookups = Readers.onDemand("client-owner");
  private final List<Bytes> prefixes;
  private final OwnerQueries.Check clients;
  private final KeyRules keys;
  private final Store store;
  private final Quota quota;
  private final BooleanSupplier reservesSpace;

  RemoteGuard(Reservation reservation, Store store, Reads reads, Quota quota) {
    this.store = store;
    this.quota = quota;
    this.reservesSpace = reservation.reservesSpace();
    this.prefixes = reservation.prefixes().stream().map(Bytes::utf8).toList();
    this.clients = reservation.clients();
    this.keys = new KeyRules(store, reads, (_, range) -> !isReserved(range));
  }

  /** Whether the client is not known to have full access. {@link #hasFullAccess} may change that. */
  boolean restricts(Attributes connection) {
    var socket = prefixes.isEmpty() ? null : connection.get(CallContext.PLAIN_SOCKET);
    return socket != null && !socket.isAdministrator();
  }

  /** Whether the client may use reserved keys. The first call for a connection takes milliseconds. Never fails. */
  public CompletableFuture<Boolean> hasFullAccess(Attributes connection) {
    var socket = prefixes.isEmpty() ? null : connection.get(CallContext.PLAIN_SOCKET);
    return socket == null ? YES : socket.check(this::isAdministrator, lookups);
  }

  private boolean isAdministrator(Connection connection) {
    try {
      return clients.isAdministrator(connection);
    } catch (IOException | RuntimeException failed) {
      LOG.warn("Failed to find the account of the client {}, so it is restricted for now: {}", connection.client(),
          failed.toString());
      throw new CompletionException(failed);
    }
  }

  /** Whether a range includes a reserved key. */
  boolean isReserved(KeyRange range) {
    return !range.isEmpty()
        && prefixes.stream().anyMatch(prefix -> range.contains(prefix) || range.from().startsWith(prefix));
  }

  /** Fails unless the client may send the request. */
  CompletableFuture<Void> check(Object request, Attributes connection) {
    if (!takesReservedSpace(request)) {
      return checkKeys(request, connection);
    }
    return hasFullAccess(connection).thenAccept(full -> {
      if (!full) {
        throw RESERVED_SPACE.asRuntimeException(); // without the alarm, which would stop Kubernetes too
      }
    });
  }

  /** The alarm needs this size to exceed the quota. The v2 keys are not part of it, and so need no such check. */
  private boolean takesReservedSpace(Object request) {
    long cost = switch (request) {
      case PutRequest put -> Cost.of(put);
      case TxnRequest txn -> Cost.of(txn);
      case LeaseGrantRequest _ -> Cost.LEASE_GRANT;
      default -> 0;
    };
    return cost > 0 && reservesSpace.getAsBoolean() && !quota.isWithin(2 * (store.dataBytes() + cost));
  }

  private CompletableFuture<Void> checkKeys(Object request, Attributes connection) {
    // A renewal must survive a change of the leader. At worst, it prolongs a lease that has just got a reserved key.
    var open = request instanceof LeaseKeepAliveRequest renewal ? keys.mayWriteLeaseLocally(renewal.getID())
        : keys.permit(request).orElseGet(() -> CompletableFuture.completedFuture(isHarmless(request)));
    if (open.state() == Future.State.SUCCESS && open.resultNow()) {
      return CompletableFuture.allOf();
    }
    var socket = connection.get(CallContext.PLAIN_SOCKET);
    if (socket != null && socket.countSlowCheck() == LEASE_CHECKS_BEFORE_LOOKUP) {
      var _ = hasFullAccess(connection);
    }
    CompletableFuture<Boolean> permitted = open.exceptionally(_ -> false)
        .thenCompose(harmless -> harmless ? YES : hasFullAccess(connection)).thenCompose(yes -> yes ? YES : open);
    return permitted.thenAccept(yes -> {
      if (!yes) {
        throw REFUSED.asRuntimeException();
      }
    });
  }

  /** Excludes compaction, which cancels watches of reserved keys, and hashes, which let a client test guesses. */
  private static boolean isHarmless(Object request) {
    return switch (request) {
      case LeaseGrantRequest _, LeaseTimeToLiveRequest _, LeaseLeasesRequest _, MemberListRequest _, StatusRequest _,
          DefragmentRequest _ -> true;
      case AlarmRequest alarm -> alarm.getAction() == AlarmRequest.AlarmAction.GET;
      default -> false;
    };
  }
}
