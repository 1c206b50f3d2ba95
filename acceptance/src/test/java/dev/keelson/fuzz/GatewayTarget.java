package dev.keelson.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Message;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.etcd.WatchRequest;
import java.util.List;

/** The JSON of etcd's gateway, for the two requests that have all types of fields between them. */
final class GatewayTarget implements FuzzTarget {
  @Override
  public void check(byte[] input) throws Exception {
    for (Message prototype : List.of(TxnRequest.getDefaultInstance(), WatchRequest.getDefaultInstance())) {
      try {
        for (var each : (List<?>) Internals.callStatic("api.etcd.gateway.RequestJson", "parseAll", input, prototype)) {
          var bytes = ((Message) each).toByteString();
          assertEquals(bytes, prototype.getParserForType().parseFrom(bytes).toByteString());
        }
      } catch (Exception thrown) {
        if (!thrown.getClass().getSimpleName().equals("BadJson")) {
          throw thrown;
        }
      }
    }
  }
}
