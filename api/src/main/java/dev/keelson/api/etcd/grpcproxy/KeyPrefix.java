package dev.keelson.api.etcd.grpcproxy;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.election.CampaignRequest;
import dev.keelson.api.proto.election.CampaignResponse;
import dev.keelson.api.proto.election.LeaderKey;
import dev.keelson.api.proto.election.LeaderRequest;
import dev.keelson.api.proto.election.LeaderResponse;
import dev.keelson.api.proto.election.ProclaimRequest;
import dev.keelson.api.proto.election.ResignRequest;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.DeleteRangeResponse;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveResponse;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.PutResponse;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.api.proto.etcd.RangeStreamResponse;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.etcd.TxnResponse;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.api.proto.lock.LockRequest;
import dev.keelson.api.proto.lock.LockResponse;
import dev.keelson.api.proto.lock.UnlockRequest;
import dev.keelson.api.proto.mvcc.Event;
import dev.keelson.api.proto.mvcc.KeyValue;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** {@code --namespace}: adds a prefix to the keys of requests, and removes it from those of responses. */
record KeyPrefix(ByteString prefix) implements ClientInterceptor {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> responses, Metadata headers) {
        super.start(new SimpleForwardingClientCallListener<>(responses) {
          @Override
          public void onMessage(A response) {
            super.onMessage(sameType(response, KeyPrefix.this::strip));
          }
        }, headers);
      }

      @Override
      public void sendMessage(Q request) {
        super.sendMessage(sameType(request, KeyPrefix.this::add));
      }
    };
  }

  @SuppressWarnings("unchecked") // both conversions return the type that they get
  private static <M> M sameType(M message, UnaryOperator<Object> conversion) {
    return (M) conversion.apply(Objects.requireNonNull(message));
  }

  private Object add(Object request) {
    return switch (request) {
      case RangeRequest range -> addTo(range);
      case PutRequest put -> addTo(put);
      case DeleteRangeRequest delete -> addTo(delete);
      case TxnRequest txn -> addTo(txn);
      case WatchRequest watch when watch.hasCreateRequest() -> {
        var create = watch.getCreateRequest();
        yield watch.toBuilder().setCreateRequest(create.toBuilder().setRangeEnd(end(create.getRangeEnd()))
            .setKey(key(create.getKey().isEmpty() ? ZERO : create.getKey()))).build();
      }
      case LockRequest lock -> lock.toBuilder().setName(prefix.concat(lock.getName())).build();
      case UnlockRequest unlock -> unlock.toBuilder().setKey(key(unlock.getKey())).build();
      case CampaignRequest campaign -> campaign.toBuilder().setName(prefix.concat(campaign.getName())).build();
      case LeaderRequest leader -> leader.toBuilder().setName(prefix.concat(leader.getName())).build();
      case ProclaimRequest proclaim when proclaim.hasLeader() ->
          proclaim.toBuilder().setLeader(addTo(proclaim.getLeader())).build();
      case ResignRequest resign when resign.hasLeader() ->
          resign.toBuilder().setLeader(addTo(resign.getLeader())).build();
      default -> request;
    };
  }

  private RangeRequest addTo(RangeRequest range) {
    return range.toBuilder().setKey(key(range.getKey())).setRangeEnd(end(range.getRangeEnd())).build();
  }

  private PutRequest addTo(PutRequest put) {
    return put.toBuilder().setKey(key(put.getKey())).build();
  }

  private DeleteRangeRequest addTo(DeleteRangeRequest delete) {
    return delete.toBuilder().setKey(key(delete.getKey())).setRangeEnd(end(delete.getRangeEnd())).build();
  }

  private TxnRequest addTo(TxnRequest txn) {
    var changed = txn.toBuilder();
    changed.getCompareBuilderList()
        .forEach(compare -> compare.setKey(key(compare.getKey())).setRangeEnd(end(compare.getRangeEnd())));
    changed.getSuccessBuilderList().forEach(this::addTo);
    changed.getFailureBuilderList().forEach(this::addTo);
    return changed.build();
  }

  private void addTo(RequestOp.Builder operation) {
    switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> operation.setRequestRange(addTo(operation.getRequestRange()));
      case REQUEST_PUT -> operation.setRequestPut(addTo(operation.getRequestPut()));
      case REQUEST_DELETE_RANGE -> operation.setRequestDeleteRange(addTo(operation.getRequestDeleteRange()));
      case REQUEST_TXN -> operation.setRequestTxn(addTo(operation.getRequestTxn()));
      case REQUEST_NOT_SET -> {}
    }
  }

  private LeaderKey addTo(LeaderKey leader) {
    return leader.toBuilder().setName(prefix.concat(leader.getName())).setKey(key(leader.getKey())).build();
  }

  /** An empty key stays empty, so that the member refuses it. */
  private ByteString key(ByteString key) {
    return key.isEmpty() ? key : prefix.concat(key);
  }

  /** A range without an upper bound ends with the namespace. The prefix is UTF-8, so its last byte is below 0xff. */
  private ByteString end(ByteString end) {
    if (!end.equals(ZERO)) {
      return key(end);
    }
    byte[] after = prefix.toByteArray();
    after[after.length - 1]++;
    return ByteString.copyFrom(after);
  }

  private Object strip(Object response) {
    return switch (response) {
      case RangeResponse range -> stripFrom(range);
      case RangeStreamResponse chunk -> chunk.toBuilder().setRangeResponse(stripFrom(chunk.getRangeResponse())).build();
      case PutResponse put -> stripFrom(put);
      case DeleteRangeResponse delete -> stripFrom(delete);
      case TxnResponse txn -> stripFrom(txn);
      case WatchResponse watch ->
          watch.toBuilder().clearEvents().addAllEvents(watch.getEventsList().stream().map(this::stripFrom).toList())
              .build();
      case LeaseTimeToLiveResponse lease -> lease.toBuilder().clearKeys().addAllKeys(
          lease.getKeysList().stream().filter(key -> key.startsWith(prefix)).map(this::stripFrom).toList()).build();
      case LockResponse lock -> lock.toBuilder().setKey(stripFrom(lock.getKey())).build();
      case CampaignResponse won -> won.toBuilder().setLeader(won.getLeader().toBuilder()
          .setName(stripFrom(won.getLeader().getName())).setKey(stripFrom(won.getLeader().getKey()))).build();
      case LeaderResponse leader when leader.hasKv() -> leader.toBuilder().setKv(stripFrom(leader.getKv())).build();
      default -> response;
    };
  }

  private RangeResponse stripFrom(RangeResponse range) {
    return range.toBuilder().clearKvs().addAllKvs(range.getKvsList().stream().map(this::stripFrom).toList()).build();
  }

  private PutResponse stripFrom(PutResponse put) {
    return put.hasPrevKv() ? put.toBuilder().setPrevKv(stripFrom(put.getPrevKv())).build() : put;
  }

  private DeleteRangeResponse stripFrom(DeleteRangeResponse delete) {
    return delete.toBuilder().clearPrevKvs()
        .addAllPrevKvs(delete.getPrevKvsList().stream().map(this::stripFrom).toList()).build();
  }

  private TxnResponse stripFrom(TxnResponse txn) {
    var changed = txn.toBuilder();
    for (var result : changed.getResponsesBuilderList()) {
      switch (result.getResponseCase()) {
        case RESPONSE_RANGE -> result.setResponseRange(stripFrom(result.getResponseRange()));
        case RESPONSE_PUT -> result.setResponsePut(stripFrom(result.getResponsePut()));
        case RESPONSE_DELETE_RANGE -> result.setResponseDeleteRange(stripFrom(result.getResponseDeleteRange()));
        case RESPONSE_TXN -> result.setResponseTxn(stripFrom(result.getResponseTxn()));
        case RESPONSE_NOT_SET -> {}
      }
    }
    return changed.build();
  }

  private Event stripFrom(Event event) {
    var changed = event.toBuilder().setKv(stripFrom(event.getKv()));
    return (event.hasPrevKv() ? changed.setPrevKv(stripFrom(event.getPrevKv())) : changed).build();
  }

  private KeyValue stripFrom(KeyValue kv) {
    return kv.toBuilder().setKey(stripFrom(kv.getKey())).build();
  }

  private ByteString stripFrom(ByteString key) {
    return key.startsWith(prefix) ? key.substring(prefix.size()) : key;
  }
}
