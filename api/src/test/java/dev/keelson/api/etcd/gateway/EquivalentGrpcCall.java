package dev.keelson.api.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import dev.keelson.api.proto.election.ElectionGrpc;
import dev.keelson.api.proto.etcd.AuthGrpc;
import dev.keelson.api.proto.etcd.ClusterGrpc;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.LeaseGrpc;
import dev.keelson.api.proto.etcd.MaintenanceGrpc;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.lock.LockGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The gRPC call that a request of the JSON gateway stands for. */
public final class EquivalentGrpcCall {
  private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  private static final List<ServiceDescriptor> SERVICES = List.of(AuthGrpc.getServiceDescriptor(),
      ClusterGrpc.getServiceDescriptor(), KVGrpc.getServiceDescriptor(), LeaseGrpc.getServiceDescriptor(),
      MaintenanceGrpc.getServiceDescriptor(), WatchGrpc.getServiceDescriptor(), LockGrpc.getServiceDescriptor(),
      ElectionGrpc.getServiceDescriptor());

  private EquivalentGrpcCall() {}

  /**
   * What comes first: a message, or the refusal.
   *
   * @param path as {@code /v3/kv/range}
   * @param token none when it is empty
   */
  public static String begin(Channel channel, String path, String token, String json) throws Exception {
    var name = Routes.method(path).orElseThrow().substring(1);
    for (var service : SERVICES) {
      for (var method : service.getMethods()) {
        if (method.getFullMethodName().equals(name)) {
          return call(channel, method, token, json);
        }
      }
    }
    throw new IllegalArgumentException(path);
  }

  private static <Q, R> String call(Channel channel, MethodDescriptor<Q, R> method, String token, String json)
      throws Exception {
    var marshaller = (PrototypeMarshaller<Q>) method.getRequestMarshaller();
    var prototype = (Message) Objects.requireNonNull(marshaller.getMessagePrototype());
    Q request = marshaller.getMessageClass().cast(RequestJson.parseFirst(json.getBytes(UTF_8), prototype));
    var first = new CompletableFuture<String>();
    var headers = new Metadata();
    if (!token.isEmpty()) {
      headers.put(TOKEN, token);
    }
    var call = channel.newCall(method, CallOptions.DEFAULT);
    call.start(new ClientCall.Listener<R>() {
      @Override
      public void onMessage(R message) {
        first.complete(message.toString());
      }

      @Override
      public void onClose(Status status, Metadata trailers) {
        first.complete(status.toString());
      }
    }, headers);
    call.request(1);
    call.sendMessage(request);
    if (method.getType().clientSendsOneMessage()) {
      call.halfClose();
    }
    try {
      return first.get();
    } finally {
      call.cancel("heard enough", null);
    }
  }
}
