package dev.keelson.agent.csi;

import dev.keelson.agent.csi.proto.NodeGetCapabilitiesRequest;
import dev.keelson.agent.csi.proto.NodeGrpc;
import dev.keelson.agent.csi.proto.NodeServiceCapability.RPC;
import dev.keelson.agent.grpc.UnixChannel;
import dev.keelson.agent.metrics.Timer;
import dev.keelson.agent.plugin.Plugin;
import dev.keelson.base.GoRpcError;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A connection to a driver for the calls of one operation, used only by that operation's thread. A long-lived
 * connection would wait for gRPC's back-off after each restart of the driver.
 */
public final class DriverClient implements AutoCloseable {
  /** The timeout of a call, as in kubelet. */
  private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);
  private static final int RESPONSE_BYTES_MAX = 1 << 20;

  private final String driver;
  private final boolean migrated;
  private final UnixChannel channel;
  private final Timer durations;
  private final InstantSource clock;
  private Optional<List<RPC.Type>> capabilities = Optional.empty();

  DriverClient(Plugin plugin, boolean migrated, Timer durations, InstantSource clock) {
    this.driver = plugin.name();
    this.migrated = migrated;
    this.channel = new UnixChannel(plugin.endpoint(), RESPONSE_BYTES_MAX);
    this.durations = durations;
    this.clock = clock;
  }

  public boolean hasCapability(RPC.Type capability) throws CsiFailure {
    if (capabilities.isEmpty()) {
      var response = call(NodeGrpc.getNodeGetCapabilitiesMethod(), NodeGetCapabilitiesRequest.getDefaultInstance());
      capabilities = Optional.of(response.getCapabilitiesList().stream().map(each -> each.getRpc().getType()).toList());
    }
    return capabilities.orElseThrow().contains(capability);
  }

  public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) throws CsiFailure {
    var began = clock.instant();
    var result = "OK";
    try {
      return channel.call(method, request, CALL_TIMEOUT);
    } catch (StatusRuntimeException failed) {
      var status = failed.getStatus();
      result = GoRpcError.name(status.getCode().name());
      var cause = Optional.ofNullable(status.getCause()).map(each -> ": " + each.getMessage()).orElse("");
      throw new CsiFailure(
          GoRpcError.text(status.getCode().name(), Objects.toString(status.getDescription(), "") + cause),
          status.getCode());
    } finally {
      durations.of(driver, "/" + method.getFullMethodName(), result, Boolean.toString(migrated))
          .add(Duration.between(began, clock.instant()));
    }
  }

  @Override
  public void close() {
    channel.close();
  }
}
