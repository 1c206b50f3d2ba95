package dev.keelson.agent.pod.probe.wire;

import dev.keelson.api.proto.health.HealthCheckRequest;
import dev.keelson.api.proto.health.HealthCheckResponse.ServingStatus;
import dev.keelson.api.proto.health.HealthGrpc;
import dev.keelson.base.GoDuration;
import dev.keelson.base.GoRpcError;
import dev.keelson.serving.http.client.Sockets;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A check with gRPC's health protocol, without TLS.
 *
 * @param service empty for the server as a whole
 */
public record GrpcHealthCheck(String host, int port, String service, String agent) {
  /** Runs the check, and returns the error message, or empty if the service is serving. */
  public Optional<String> checkServing(Duration timeout) {
    var channel = NettyChannelBuilder.forAddress(new InetSocketAddress(host, port)).usePlaintext().directExecutor()
        .userAgent(agent).build();
    try {
      var status = HealthGrpc.newBlockingStub(channel).withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
          .check(HealthCheckRequest.newBuilder().setService(service).build()).getStatus();
      return status == ServingStatus.SERVING ? Optional.empty()
          : Optional.of("service unhealthy (responded with \"" + status + "\")");
    } catch (StatusRuntimeException failure) {
      return Optional.of(message(failure.getStatus(), channel, timeout));
    } finally {
      channel.shutdownNow();
    }
  }

  private String message(Status status, ManagedChannel channel, Duration timeout) {
    boolean connected = channel.getState(false) == ConnectivityState.READY;
    return switch (status.getCode()) {
      case UNIMPLEMENTED -> "error: this server does not implement the grpc health protocol (grpc.health.v1.Health): "
          + status.getDescription();
      case DEADLINE_EXCEEDED, UNAVAILABLE -> connected
          ? "timeout: health rpc did not complete within " + GoDuration.format(timeout)
          : "timeout: failed to connect service \"%s\" within %s"
              .formatted(Sockets.authority(host, port), GoDuration.format(timeout));
      default -> "error: health rpc probe failed: "
          + GoRpcError.text(status.getCode().name(), String.valueOf(status.getDescription()));
    };
  }
}
