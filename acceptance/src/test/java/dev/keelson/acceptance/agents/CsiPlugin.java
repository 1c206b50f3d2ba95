package dev.keelson.acceptance.agents;

import static dev.keelson.acceptance.agents.UnixGrpcServer.reply;
import static dev.keelson.agent.csi.proto.NodeServiceCapability.RPC.Type.EXPAND_VOLUME;
import static dev.keelson.agent.csi.proto.NodeServiceCapability.RPC.Type.GET_VOLUME_STATS;
import static dev.keelson.agent.csi.proto.NodeServiceCapability.RPC.Type.SINGLE_NODE_MULTI_WRITER;
import static dev.keelson.agent.csi.proto.NodeServiceCapability.RPC.Type.STAGE_UNSTAGE_VOLUME;
import static dev.keelson.agent.csi.proto.NodeServiceCapability.RPC.Type.VOLUME_MOUNT_GROUP;

import dev.keelson.agent.csi.proto.NodeServiceCapability.RPC;
import dev.keelson.agent.plugin.proto.InfoRequest;
import dev.keelson.agent.plugin.proto.PluginInfo;
import dev.keelson.agent.plugin.proto.RegistrationGrpc;
import dev.keelson.agent.plugin.proto.RegistrationStatus;
import dev.keelson.agent.plugin.proto.RegistrationStatusResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The program in the pods of {@code storage/driver.yaml}. It serves several CSI drivers, to save JVM starts. */
final class CsiPlugin {
  /** A driver's {@code volumesMax} is 0 if it has no limit. */
  record Driver(String name, boolean attaches, int volumesMax, Set<RPC.Type> capabilities) {
    /** Whether {@link CsiSidecars} creates its volumes, which then have secrets and a topology. */
    boolean provisions() {
      return attaches && name.endsWith(".example.com");
    }
  }

  static final List<Driver> DRIVERS = List.of(
      new Driver("disk.example.com", true, 0,
          Set.of(STAGE_UNSTAGE_VOLUME, GET_VOLUME_STATS, EXPAND_VOLUME, SINGLE_NODE_MULTI_WRITER)),
      new Driver("limited.example.com", true, 1, Set.of(STAGE_UNSTAGE_VOLUME)),
      new Driver("inline.example.com", false, 0, Set.of()),
      new Driver("disk.csi.azure.com", true, 0, Set.of(STAGE_UNSTAGE_VOLUME)),
      new Driver("file.csi.azure.com", false, 0, Set.of(STAGE_UNSTAGE_VOLUME, VOLUME_MOUNT_GROUP)));

  private CsiPlugin() {}

  /** The argument is the node's name. */
  public static void main(String[] arguments) throws IOException {
    var array = new StorageArray(Path.of("/storage"));
    for (var driver : DRIVERS) {
      var endpoint = Files.createDirectories(Path.of("/var/lib/kubelet/plugins", driver.name())).resolve("csi.sock");
      var _ = new UnixGrpcServer(endpoint, new CsiNodeService(driver, arguments[0], array));
      var _ = new UnixGrpcServer(Path.of("/registration", driver.name() + "-reg.sock"),
          new Registrar(driver.name(), endpoint));
    }
  }

  /** The part of node-driver-registrar. */
  private static final class Registrar extends RegistrationGrpc.RegistrationImplBase {
    private final String name;
    private final Path endpoint;

    Registrar(String name, Path endpoint) {
      this.name = name;
      this.endpoint = endpoint;
    }

    @Override
    public void getInfo(InfoRequest request, StreamObserver<PluginInfo> response) {
      reply(response, PluginInfo.newBuilder().setType("CSIPlugin").setName(name).setEndpoint(endpoint.toString())
          .addSupportedVersions("1.0.0").build());
    }

    @Override
    public void notifyRegistrationStatus(
        RegistrationStatus status, StreamObserver<RegistrationStatusResponse> response) {
      System.out.println(name + (status.getPluginRegistered() ? " is registered" : " failed: " + status.getError()));
      reply(response, RegistrationStatusResponse.getDefaultInstance());
    }
  }
}
