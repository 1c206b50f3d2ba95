package dev.keelson.agent.device;

import dev.keelson.agent.device.proto.Claim;
import dev.keelson.agent.device.proto.DRAPluginGrpc;
import dev.keelson.agent.device.proto.NodePrepareResourcesRequest;
import dev.keelson.agent.device.proto.NodeUnprepareResourcesRequest;
import dev.keelson.agent.grpc.UnixChannel;
import dev.keelson.agent.plugin.Plugin;
import dev.keelson.agent.plugin.PluginHandler;
import dev.keelson.base.GoRpcError;
import dev.keelson.orchestrator.client.ApiClient;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Tracks a node's registered DRA drivers, and calls them. Thread-safe. */
public final class DraDrivers implements PluginHandler, AutoCloseable {
  /** The type with which drivers register. */
  public static final String PLUGIN_TYPE = "DRAPlugin";

  /** The supported API versions, in order of preference. */
  private static final List<String> SERVICES = List.of("v1.DRAPlugin", "v1beta1.DRAPlugin");
  private static final String PACKAGE = "k8s.io.kubelet.pkg.apis.dra.";
  /** The timeout of a call, as in kubelet. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(45);
  private static final int RESPONSE_BYTES_MAX = 4 << 20;

  /** The registered instances, the newest last. A driver has two during an upgrade. */
  private final List<Plugin> registered = new CopyOnWriteArrayList<>();
  private final SliceCleanup cleanup;

  /** @param grace how long a driver may be away before its ResourceSlices are deleted */
  public DraDrivers(ApiClient client, String node, Duration grace) {
    this.cleanup = new SliceCleanup(client, node, grace, driver -> find(driver).isPresent());
  }

  /** Deletes, after the grace period, the slices of drivers that vanished while no agent ran. */
  public void removeStaleSlices() {
    cleanup.scheduleAll();
  }

  @Override
  public Optional<String> register(Plugin plugin) {
    if (plugin.name().isEmpty()) {
      return Optional.of("the driver has no name");
    }
    if (service(plugin).isEmpty()) {
      return Optional.of("none of the driver's services " + plugin.versions() + " is supported; supported services: "
          + String.join(", ", SERVICES));
    }
    registered.add(plugin);
    return Optional.empty();
  }

  @Override
  public void deregister(Plugin plugin) {
    registered.remove(plugin);
    cleanup.schedule(plugin.name());
  }

  private Optional<Plugin> find(String driver) {
    return registered.stream().filter(plugin -> plugin.name().equals(driver)).reduce((_, newer) -> newer);
  }

  private static Optional<String> service(Plugin plugin) {
    return SERVICES.stream().filter(plugin.versions()::contains).findFirst();
  }

  Plugin require(String driver) throws DeviceFailure {
    return find(driver).orElseThrow(() -> new DeviceFailure(
        "DRA driver " + driver + " is not registered; check that its plugin runs on this node"));
  }

  List<PreparedClaim.Device> prepare(String driver, PreparedClaim claim) throws DeviceFailure {
    var method = DRAPluginGrpc.getNodePrepareResourcesMethod();
    var result = call(driver, method, NodePrepareResourcesRequest.newBuilder().addClaims(message(claim)).build())
        .getClaimsMap().get(claim.uid());
    if (result == null || !result.getError().isEmpty()) {
      throw failure(driver, method, claim, result == null ? "" : result.getError());
    }
    return result.getDevicesList().stream()
        .map(device -> new PreparedClaim.Device(device.getRequestNamesList(), device.getCdiDeviceIdsList(), driver,
            device.getPoolName(), device.getDeviceName(), device.getShareId())).toList();
  }

  void unprepare(String driver, PreparedClaim claim) throws DeviceFailure {
    var method = DRAPluginGrpc.getNodeUnprepareResourcesMethod();
    var result = call(driver, method, NodeUnprepareResourcesRequest.newBuilder().addClaims(message(claim)).build())
        .getClaimsMap().get(claim.uid());
    if (result == null || !result.getError().isEmpty()) {
      throw failure(driver, method, claim, result == null ? "" : result.getError());
    }
  }

  private static Claim message(PreparedClaim claim) {
    return Claim.newBuilder().setNamespace(claim.namespace()).setName(claim.name()).setUid(claim.uid()).build();
  }

  private <Q, A> A call(String driver, MethodDescriptor<Q, A> method, Q request) throws DeviceFailure {
    var plugin = require(driver);
    var name = PACKAGE + service(plugin).orElseThrow() + "/" + method.getBareMethodName();
    try (var channel = new UnixChannel(plugin.endpoint(), RESPONSE_BYTES_MAX)) {
      return channel.call(method.toBuilder().setFullMethodName(name).build(), request, CALL_TIMEOUT);
    } catch (StatusRuntimeException failed) {
      var status = failed.getStatus();
      throw new DeviceFailure(method.getBareMethodName() + " of DRA driver " + driver + " at " + plugin.endpoint()
          + " failed: " + GoRpcError.text(status.getCode().name(), Objects.toString(status.getDescription(), "")));
    }
  }

  private static DeviceFailure failure(
      String driver, MethodDescriptor<?, ?> method, PreparedClaim claim, String error) {
    return new DeviceFailure(method.getBareMethodName() + " of DRA driver " + driver + " failed for ResourceClaim "
        + claim.name() + ": " + (error.isEmpty() ? "the response has no result for the claim" : error));
  }

  @Override
  public void close() {
    cleanup.close();
  }
}
