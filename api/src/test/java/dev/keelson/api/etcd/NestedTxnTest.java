package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.etcd.TxnResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The log's decoder has a limit on nesting, and relies on the parsers of requests to refuse a transaction first. */
@Timeout(120)
class NestedTxnTest {
  @Test
  void grpc_takes_50_levels(@TempDir Path home) throws Exception {
    try (var member = JsonMember.start(home, "--unsafe-no-fsync")) {
      var channel = NettyChannelBuilder.forAddress(member.running().clientAddresses().getFirst()).usePlaintext()
          .build();
      try {
        assertThrows(StatusRuntimeException.class, () -> send(channel, nestedPut(51)));
        assertThrows(StatusRuntimeException.class, () -> send(channel, nestedPut(120)));

        assertEquals(2, send(channel, nestedPut(50)).getHeader().getRevision(), "the first write");
      } finally {
        channel.shutdownNow();
      }
    }
  }

  @Test
  void json_takes_33_levels(@TempDir Path home) throws Exception {
    try (var member = JsonMember.start(home, "--unsafe-no-fsync")) {
      member.expect("", "kv/txn", nestedJsonPut(34), "nesting depth");
      member.expect("", "kv/txn", nestedJsonPut(120), "nesting depth");

      member.expect("", "kv/txn", nestedJsonPut(33), "'succeeded':true", "'revision':'2'");
    }
  }

  /** The generated stub has the same limit, and would refuse the response. */
  private static TxnResponse send(Channel channel, TxnRequest request) {
    var responses = ProtoUtils.marshallerWithRecursionLimit(TxnResponse.getDefaultInstance(), 1_000);
    var method = KVGrpc.getTxnMethod().toBuilder().setResponseMarshaller(responses).build();
    return ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request);
  }

  private static TxnRequest nestedPut(int levels) {
    var operation = levels == 1
        ? RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")))
        : RequestOp.newBuilder().setRequestTxn(nestedPut(levels - 1));
    return TxnRequest.newBuilder().addSuccess(operation).build();
  }

  private static String nestedJsonPut(int levels) {
    var operation = levels == 1 ? "'request_put':{'key':'YQ=='}" : "'request_txn':" + nestedJsonPut(levels - 1);
    return "{'success':[{" + operation + "}]}";
  }
}
