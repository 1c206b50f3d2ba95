package dev.keelson.agent.pod.probe.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.api.proto.health.HealthCheckRequest;
import dev.keelson.api.proto.health.HealthCheckResponse;
import dev.keelson.api.proto.health.HealthCheckResponse.ServingStatus;
import dev.keelson.api.proto.health.HealthGrpc;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GrpcHealthCheckTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  /** Serves as a whole, and each service as it is called. */
  private static final class Healths extends HealthGrpc.HealthImplBase {
    @Override
    public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> answer) {
      if (request.getService().equals("unheard-of")) {
        answer.onError(Status.NOT_FOUND.withDescription("unknown service").asRuntimeException());
        return;
      }
      var status = request.getService().isEmpty() ? ServingStatus.SERVING : ServingStatus.valueOf(request.getService());
      answer.onNext(HealthCheckResponse.newBuilder().setStatus(status).build());
      answer.onCompleted();
    }
  }

  private static Optional<String> problem(List<BindableService> services, String service) throws IOException {
    var server = NettyServerBuilder.forAddress(TestServers.any()).addServices(
        services.stream().map(BindableService::bindService).toList()).build().start();
    try {
      return new GrpcHealthCheck(TestServers.HOST, server.getPort(), service, "asker/1").checkServing(LONG);
    } finally {
      server.shutdownNow();
    }
  }

  @Test
  void a_server_says_how_it_is() throws Exception {
    var healths = List.<BindableService>of(new Healths());
    assertEquals(Optional.empty(), problem(healths, ""));
    assertEquals(Optional.of("service unhealthy (responded with \"NOT_SERVING\")"), problem(healths, "NOT_SERVING"));
    assertEquals(Optional.of("error: health rpc probe failed: rpc error: code = NotFound desc = unknown service"),
        problem(healths, "unheard-of"));
  }

  @Test
  void a_server_without_the_protocol_is_reported() throws Exception {
    assertEquals(Optional.of("error: this server does not implement the grpc health protocol (grpc.health.v1.Health): "
        + "Method not found: grpc.health.v1.Health/Check"), problem(List.of(), ""));
  }

  @Test
  void nobody_there_is_reported() throws Exception {
    try (var deaf = TestServers.deaf()) {
      int port = deaf.getLocalPort();
      assertEquals(Optional.of("timeout: failed to connect service \"127.0.0.1:" + port + "\" within 1m0s"),
          new GrpcHealthCheck(TestServers.HOST, port, "", "asker/1").checkServing(LONG));
    }
  }
}
