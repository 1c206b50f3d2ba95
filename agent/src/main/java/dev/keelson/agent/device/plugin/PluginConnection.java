package dev.keelson.agent.device.plugin;

import dev.keelson.agent.device.plugin.proto.AllocateRequest;
import dev.keelson.agent.device.plugin.proto.DeviceIds;
import dev.keelson.agent.device.plugin.proto.DevicePluginGrpc;
import dev.keelson.agent.device.plugin.proto.DevicePluginOptions;
import dev.keelson.agent.device.plugin.proto.Empty;
import dev.keelson.agent.device.plugin.proto.ListAndWatchResponse;
import dev.keelson.agent.device.plugin.proto.PreferredAllocationRequest;
import dev.keelson.agent.device.plugin.proto.Topology;
import dev.keelson.agent.grpc.UnixChannel;
import dev.keelson.agent.plugin.Plugin;
import dev.keelson.base.GoRpcError;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** A connection to one instance of a device plugin. Thread-safe; calls block. */
final class PluginConnection implements AutoCloseable {
  /** The default of gRPC's clients, and so kubelet's. */
  private static final int RESPONSE_BYTES_MAX = 4 << 20;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  private final Plugin registration;
  private final Duration callTimeout;
  private final UnixChannel channel;
  private final DevicePluginOptions options;

  /** Waits for a plugin that registers before it listens. */
  PluginConnection(Plugin registration, Duration callTimeout) throws AllocationFailure {
    var endpoint = registration.endpoint();
    this.registration = registration;
    this.callTimeout = callTimeout;
    this.channel = new UnixChannel(endpoint, RESPONSE_BYTES_MAX);
    try {
      this.options = channel.callWhenConnected(DevicePluginGrpc.getGetDevicePluginOptionsMethod(),
          Empty.getDefaultInstance(), callTimeout.compareTo(CONNECT_TIMEOUT) < 0 ? callTimeout : CONNECT_TIMEOUT);
    } catch (StatusRuntimeException failed) {
      channel.close();
      throw AllocationFailure.temporary("failed to get the options of the plugin at " + endpoint + ": " + text(failed));
    }
  }

  String resource() {
    return registration.name();
  }

  @SuppressWarnings("ReferenceEquality") // The next instance of the plugin may have an equal registration.
  boolean belongsTo(Plugin plugin) {
    return registration == plugin;
  }

  boolean needsPreStart() {
    return options.getPreStartRequired();
  }

  /** Passes each device list to the consumer until the stream ends, and returns why it ended. */
  String watch(Consumer<Map<String, Resource.Device>> lists) {
    try {
      channel.stream(DevicePluginGrpc.getListAndWatchMethod(), Empty.getDefaultInstance())
          .forEachRemaining(response -> lists.accept(devices(response)));
      return "it has ended ListAndWatch";
    } catch (StatusRuntimeException failed) {
      return text(failed);
    }
  }

  /** A device that is listed twice is healthy only if both entries say so. */
  private static Map<String, Resource.Device> devices(ListAndWatchResponse response) {
    var devices = new HashMap<String, Resource.Device>();
    for (var device : response.getDevicesList()) {
      var nodes = device.getTopology().getNodesList().stream().map(Topology.Node::getId).toList();
      devices.merge(device.getId(), new Resource.Device(device.getHealth().equals("Healthy"), nodes),
          (first, second) -> first.healthy() ? second : first);
    }
    devices.remove("");
    return devices;
  }

  /** Returns the IDs that the plugin prefers, without validating them; none if it has no preferences. */
  List<String> preferred(List<String> available, List<String> mustInclude, int size) throws AllocationFailure {
    if (!options.getGetPreferredAllocationAvailable()) {
      return List.of();
    }
    var request = PreferredAllocationRequest.newBuilder().addContainers(PreferredAllocationRequest.Container
        .newBuilder().addAllAvailable(available).addAllMustInclude(mustInclude).setSize(size));
    var response = call(DevicePluginGrpc.getGetPreferredAllocationMethod(), request.build(),
        "device plugin GetPreferredAllocation rpc failed with err: ");
    return response.getContainersCount() == 0 ? List.of() : response.getContainers(0).getIdsList();
  }

  DeviceEdits allocate(List<String> ids) throws AllocationFailure {
    var response = call(DevicePluginGrpc.getAllocateMethod(),
        AllocateRequest.newBuilder().addContainers(DeviceIds.newBuilder().addAllIds(ids)).build(), "");
    if (response.getContainersCount() == 0) {
      throw AllocationFailure.permanent("a response without a container from the device plugin of " + resource());
    }
    return DeviceEdits.of(response.getContainers(0));
  }

  void preStart(List<String> ids) throws AllocationFailure {
    var _ = call(DevicePluginGrpc.getPreStartContainerMethod(), DeviceIds.newBuilder().addAllIds(ids).build(),
        "device plugin PreStartContainer rpc failed with err: ");
  }

  /** A lost connection is a temporary failure, so that the pod can retry with the plugin's next instance. */
  private <Q, A> A call(MethodDescriptor<Q, A> method, Q request, String prefix) throws AllocationFailure {
    try {
      return channel.call(method, request, callTimeout);
    } catch (StatusRuntimeException failed) {
      var code = failed.getStatus().getCode();
      throw code == Status.Code.UNAVAILABLE || code == Status.Code.CANCELLED
          ? AllocationFailure.temporary(prefix + text(failed)) : AllocationFailure.permanent(prefix + text(failed));
    }
  }

  private static String text(StatusRuntimeException failed) {
    var status = failed.getStatus();
    return GoRpcError.text(status.getCode().name(), Objects.toString(status.getDescription(), ""));
  }

  @Override
  public void close() {
    channel.close();
  }
}
