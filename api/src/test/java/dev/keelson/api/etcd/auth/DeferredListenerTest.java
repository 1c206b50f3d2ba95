package dev.keelson.api.etcd.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.api.etcd.call.CapturedCall;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.etcd.WatchRequest;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class DeferredListenerTest {
  private final List<String> received = new ArrayList<>();

  private ServerCall.Listener<WatchRequest> service(ServerCall<WatchRequest, ?> call) {
    received.add("begins");
    call.request(1);
    return new ServerCall.Listener<>() {
      @Override
      public void onReady() {
        received.add("ready");
      }

      @Override
      public void onMessage(WatchRequest request) {
        received.add("message");
      }

      @Override
      public void onCancel() {
        received.add("cancel");
      }
    };
  }

  @Test
  void a_service_hears_what_came_before_it_began() {
    var permitted = new CompletableFuture<Boolean>();
    var method = ServerMethodDefinition.create(WatchGrpc.getWatchMethod(), (call, _) -> {
      var late = new DeferredListener<>(call);
      var _ = permitted.thenRun(() -> late.begin(() -> service(call)));
      return late;
    });
    var definition = ServerServiceDefinition.builder(WatchGrpc.SERVICE_NAME).addMethod(method).build();
    var call = CapturedCall.start(definition, WatchGrpc.getWatchMethod(), new Metadata());
    call.ready(true);
    assertEquals(List.of(), received);
    permitted.complete(true);
    call.receive(WatchRequest.getDefaultInstance());
    call.cancel();
    assertEquals(List.of("begins", "ready", "message", "cancel"), received);
  }
}
