package dev.keelson.acceptance.agents;

import static dev.keelson.acceptance.agents.UnixGrpcServer.reply;

import dev.keelson.agent.device.proto.DRAPluginGrpc;
import dev.keelson.agent.device.proto.Device;
import dev.keelson.agent.device.proto.NodePrepareResourceResponse;
import dev.keelson.agent.device.proto.NodePrepareResourcesRequest;
import dev.keelson.agent.device.proto.NodePrepareResourcesResponse;
import dev.keelson.agent.device.proto.NodeUnprepareResourceResponse;
import dev.keelson.agent.device.proto.NodeUnprepareResourcesRequest;
import dev.keelson.agent.device.proto.NodeUnprepareResourcesResponse;
import dev.keelson.agent.plugin.proto.InfoRequest;
import dev.keelson.agent.plugin.proto.PluginInfo;
import dev.keelson.agent.plugin.proto.RegistrationGrpc;
import dev.keelson.agent.plugin.proto.RegistrationStatus;
import dev.keelson.agent.plugin.proto.RegistrationStatusResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** A DRA driver that runs in the test's process, and gives every claim the CDI device {@code example.com/gpu=big}. */
final class SampleDriver implements AutoCloseable {
  final CompletableFuture<Boolean> registered = new CompletableFuture<>();
  /** The names of the claims. */
  final Set<String> prepared = ConcurrentHashMap.newKeySet();

  private final UnixGrpcServer server;

  SampleDriver(Path socket) throws IOException {
    this.server = new UnixGrpcServer(socket, new Registration(), new Claims());
  }

  private final class Registration extends RegistrationGrpc.RegistrationImplBase {
    @Override
    public void getInfo(InfoRequest request, StreamObserver<PluginInfo> response) {
      reply(response, PluginInfo.newBuilder().setType("DRAPlugin").setName("gpu.example.com")
          .addSupportedVersions("v1.DRAPlugin").build());
    }

    @Override
    public void notifyRegistrationStatus(
        RegistrationStatus status, StreamObserver<RegistrationStatusResponse> response) {
      registered.complete(status.getPluginRegistered());
      reply(response, RegistrationStatusResponse.getDefaultInstance());
    }
  }

  private final class Claims extends DRAPluginGrpc.DRAPluginImplBase {
    @Override
    public void nodePrepareResources(
        NodePrepareResourcesRequest request, StreamObserver<NodePrepareResourcesResponse> response) {
      var claim = request.getClaims(0);
      prepared.add(claim.getName());
      var result = NodePrepareResourceResponse.newBuilder()
          .addDevices(Device.newBuilder().addRequestNames("gpu").addRequestNames("container-0-request-0")
              .addCdiDeviceIds("example.com/gpu=big"));
      reply(response, NodePrepareResourcesResponse.newBuilder().putClaims(claim.getUid(), result.build()).build());
    }

    @Override
    public void nodeUnprepareResources(
        NodeUnprepareResourcesRequest request, StreamObserver<NodeUnprepareResourcesResponse> response) {
      var claim = request.getClaims(0);
      prepared.remove(claim.getName());
      reply(response, NodeUnprepareResourcesResponse.newBuilder()
          .putClaims(claim.getUid(), NodeUnprepareResourceResponse.getDefaultInstance()).build());
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
