package dev.keelson.api.etcd.kv;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.proto.etcd.Compare;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import java.util.List;
import java.util.Optional;

/** Runs the request checks that need no store access, in etcd's order. An empty result means valid. */
final class RequestValidation {
  private RequestValidation() {}

  static Optional<EtcdError> validate(RangeRequest range) {
    if (range.getKey().isEmpty()) {
      return Optional.of(EtcdError.EMPTY_KEY);
    }
    boolean known = range.getSortOrder() != RangeRequest.SortOrder.UNRECOGNIZED
        && range.getSortTarget() != RangeRequest.SortTarget.UNRECOGNIZED;
    return known ? Optional.empty() : Optional.of(EtcdError.INVALID_SORT_OPTION);
  }

  static Optional<EtcdError> validate(PutRequest put) {
    if (put.getKey().isEmpty()) {
      return Optional.of(EtcdError.EMPTY_KEY);
    }
    if (put.getIgnoreValue() && !put.getValue().isEmpty()) {
      return Optional.of(EtcdError.VALUE_PROVIDED);
    }
    if (put.getIgnoreLease() && put.getLease() != 0) {
      return Optional.of(EtcdError.LEASE_PROVIDED);
    }
    return Optional.empty();
  }

  static Optional<EtcdError> validate(DeleteRangeRequest delete) {
    return delete.getKey().isEmpty() ? Optional.of(EtcdError.EMPTY_KEY) : Optional.empty();
  }

  static Optional<EtcdError> validate(TxnRequest txn, int opsMax) {
    return validateStructure(txn, opsMax).or(() -> DuplicateKeys.find(txn));
  }

  private static Optional<EtcdError> validateStructure(TxnRequest txn, int opsMax) {
    int ops = Math.max(txn.getCompareCount(), Math.max(txn.getSuccessCount(), txn.getFailureCount()));
    if (ops > opsMax) {
      return Optional.of(EtcdError.TOO_MANY_OPS);
    }
    for (Compare compare : txn.getCompareList()) {
      if (compare.getKey().isEmpty()) {
        return Optional.of(EtcdError.EMPTY_KEY);
      }
    }
    // Nested transactions share the limit on operations.
    int left = opsMax - ops;
    return validateAll(txn.getSuccessList(), left).or(() -> validateAll(txn.getFailureList(), left));
  }

  private static Optional<EtcdError> validateAll(List<RequestOp> operations, int opsMax) {
    for (RequestOp operation : operations) {
      Optional<EtcdError> error = validate(operation, opsMax);
      if (error.isPresent()) {
        return error;
      }
    }
    return Optional.empty();
  }

  private static Optional<EtcdError> validate(RequestOp operation, int opsMax) {
    return switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> validate(operation.getRequestRange());
      case REQUEST_PUT -> validate(operation.getRequestPut());
      case REQUEST_DELETE_RANGE -> validate(operation.getRequestDeleteRange());
      case REQUEST_TXN -> validateStructure(operation.getRequestTxn(), opsMax);
      case REQUEST_NOT_SET -> Optional.of(EtcdError.KEY_NOT_FOUND);
    };
  }
}
