package dev.keelson.api.etcd.recipe;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.call.CapturedCall;
import dev.keelson.api.proto.election.ElectionGrpc;
import dev.keelson.api.proto.election.LeaderRequest;
import dev.keelson.api.proto.election.LeaderResponse;
import dev.keelson.serving.grpc.InProcessCalls;
import io.grpc.Metadata;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class BlockingMethodsTest {
  @Test
  void a_stream_waits_for_a_client_who_does_not_read() throws InterruptedException {
    var answered = new Semaphore(0);
    var observe = BlockingMethods.method(ElectionGrpc.getObserveMethod(), InProcessCalls.withoutMetrics(List.of()),
        (_, _, answers) -> {
          answers.accept(LeaderResponse.getDefaultInstance());
          answered.release();
        });
    var service = ServerServiceDefinition.builder(ElectionGrpc.SERVICE_NAME).addMethod(observe).build();
    var call = CapturedCall.start(service, ElectionGrpc.getObserveMethod(), new Metadata());
    call.ready(false);
    call.receive(LeaderRequest.getDefaultInstance());
    assertFalse(answered.tryAcquire(100, TimeUnit.MILLISECONDS));
    call.ready(true);
    assertTrue(answered.tryAcquire(20, TimeUnit.SECONDS));
  }
}
