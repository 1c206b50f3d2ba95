package dev.keelson.api.etcd.auth;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.proto.etcd.Compare;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import dev.keelson.api.proto.etcd.LeaseRevokeRequest;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.auth.Permission.Kind;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.Lease;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Checks requests for keys and leases against the keys that a caller may use.
 *
 * @param permits whether the caller may read or write all keys of a range
 */
record KeyRules(Store store, Reads reads, BiPredicate<Kind, KeyRange> permits) {
  /** Whether the caller may use all keys that the request touches; empty if it is not about keys. */
  Optional<CompletableFuture<Boolean>> permit(Object request) {
    return Optional.ofNullable(switch (request) {
      case RangeRequest range -> completedFuture(mayRead(range));
      case PutRequest put -> mayPut(put) ? mayAttach(Stream.of(put)) : completedFuture(false);
      case DeleteRangeRequest delete -> completedFuture(mayDelete(delete));
      case TxnRequest txn -> mayRunTxn(txn) ? mayAttach(puts(txn)) : completedFuture(false);
      case LeaseRevokeRequest revoke -> mayUseLease(revoke.getID(), Kind.WRITE);
      case LeaseKeepAliveRequest renewal -> mayUseLease(renewal.getID(), Kind.WRITE);
      case LeaseTimeToLiveRequest left when left.getKeys() -> mayUseLease(left.getID(), Kind.READ);
      default -> null;
    });
  }

  /** Whether the caller may write the lease's keys. Needs no leader, but misses keys that this member lacks. */
  CompletableFuture<Boolean> mayWriteLeaseLocally(long lease) {
    return reads.serializable(() -> isPermitted(lease, Kind.WRITE));
  }

  /** Whether the caller may read the keys of all leases. */
  CompletableFuture<Boolean> mayReadAllLeases() {
    return reads.serializable(() -> {
      try (View view = store.view()) {
        return view.leases().stream().map(Lease::id).allMatch(lease -> isPermitted(lease, Kind.READ));
      }
    });
  }

  /** Attaching a key to a lease requires write permission on all keys of that lease, since they expire together. */
  private CompletableFuture<Boolean> mayAttach(Stream<PutRequest> puts) {
    var leases = puts.map(PutRequest::getLease).filter(lease -> lease != 0).distinct().toList();
    if (leases.isEmpty()) {
      return completedFuture(true);
    }
    return reads.serializable(() -> leases.stream().allMatch(lease -> isPermitted(lease, Kind.WRITE)));
  }

  /** Linearizable, because a member that lags would take the lease for one without keys. */
  private CompletableFuture<Boolean> mayUseLease(long lease, Kind kind) {
    return reads.linearizable(() -> isPermitted(lease, kind));
  }

  /** Runs on a reader thread. */
  private boolean isPermitted(long lease, Kind kind) {
    try (View view = store.view()) {
      return view.leaseKeys(lease).stream().allMatch(key -> permits.test(kind, KeyRange.single(key)));
    }
  }

  private static Stream<PutRequest> puts(TxnRequest txn) {
    return operations(txn).flatMap(operation -> switch (operation.getRequestCase()) {
      case REQUEST_PUT -> Stream.of(operation.getRequestPut());
      case REQUEST_TXN -> puts(operation.getRequestTxn());
      case REQUEST_RANGE, REQUEST_DELETE_RANGE, REQUEST_NOT_SET -> Stream.of();
    });
  }

  private static Stream<RequestOp> operations(TxnRequest txn) {
    return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream());
  }

  private boolean mayRead(RangeRequest range) {
    return permits.test(Kind.READ, range(range.getKey(), range.getRangeEnd()));
  }

  private boolean mayPut(PutRequest put) {
    var key = range(put.getKey(), ByteString.EMPTY);
    return permits.test(Kind.WRITE, key) && (!put.getPrevKv() || permits.test(Kind.READ, key));
  }

  private boolean mayDelete(DeleteRangeRequest delete) {
    var range = range(delete.getKey(), delete.getRangeEnd());
    return permits.test(Kind.WRITE, range) && (!delete.getPrevKv() || permits.test(Kind.READ, range));
  }

  private boolean mayRunTxn(TxnRequest txn) {
    return txn.getCompareList().stream().allMatch(this::mayCompare) && operations(txn).allMatch(this::mayRun);
  }

  private boolean mayCompare(Compare compare) {
    return permits.test(Kind.READ, range(compare.getKey(), compare.getRangeEnd()));
  }

  private boolean mayRun(RequestOp operation) {
    return switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> mayRead(operation.getRequestRange());
      case REQUEST_PUT -> mayPut(operation.getRequestPut());
      case REQUEST_DELETE_RANGE -> mayDelete(operation.getRequestDeleteRange());
      case REQUEST_TXN -> mayRunTxn(operation.getRequestTxn());
      case REQUEST_NOT_SET -> true; // refused for another reason
    };
  }

  private static KeyRange range(ByteString key, ByteString end) {
    return KeyRange.of(Bytes.wrap(key.toByteArray()), Bytes.wrap(end.toByteArray()));
  }
}
