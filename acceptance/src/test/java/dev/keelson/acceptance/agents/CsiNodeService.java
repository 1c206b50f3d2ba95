package dev.keelson.acceptance.agents;

import static dev.keelson.acceptance.agents.StorageArray.read;
import static dev.keelson.acceptance.agents.UnixGrpcServer.reply;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.keelson.acceptance.agents.CsiMounts.Violation;
import dev.keelson.acceptance.agents.StorageArray.Fault;
import dev.keelson.acceptance.agents.StorageArray.Volume;
import dev.keelson.agent.csi.proto.NodeExpandVolumeRequest;
import dev.keelson.agent.csi.proto.NodeExpandVolumeResponse;
import dev.keelson.agent.csi.proto.NodeGetCapabilitiesRequest;
import dev.keelson.agent.csi.proto.NodeGetCapabilitiesResponse;
import dev.keelson.agent.csi.proto.NodeGetInfoRequest;
import dev.keelson.agent.csi.proto.NodeGetInfoResponse;
import dev.keelson.agent.csi.proto.NodeGetVolumeStatsRequest;
import dev.keelson.agent.csi.proto.NodeGetVolumeStatsResponse;
import dev.keelson.agent.csi.proto.NodeGrpc;
import dev.keelson.agent.csi.proto.NodePublishVolumeRequest;
import dev.keelson.agent.csi.proto.NodePublishVolumeResponse;
import dev.keelson.agent.csi.proto.NodeStageVolumeRequest;
import dev.keelson.agent.csi.proto.NodeStageVolumeResponse;
import dev.keelson.agent.csi.proto.NodeUnpublishVolumeRequest;
import dev.keelson.agent.csi.proto.NodeUnpublishVolumeResponse;
import dev.keelson.agent.csi.proto.NodeUnstageVolumeRequest;
import dev.keelson.agent.csi.proto.NodeUnstageVolumeResponse;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** A driver's Node service. It records calls and violations, injects faults, and leaves the work to CsiMounts. */
final class CsiNodeService extends NodeGrpc.NodeImplBase {
  private static final Duration FAULT_POLL = Duration.ofMillis(100);

  private final CsiPlugin.Driver driver;
  private final String node;
  private final String nodeId;
  private final StorageArray array;
  private final CsiMounts mounts;
  private final Map<String, Context> callByVolume = new ConcurrentHashMap<>();

  private interface Work<A> {
    A on(Volume volume) throws IOException, Violation;
  }

  CsiNodeService(CsiPlugin.Driver driver, String node, StorageArray array) {
    this.driver = driver;
    this.node = node;
    this.nodeId = "id-of-" + node;
    this.array = array;
    this.mounts = new CsiMounts(driver, nodeId);
  }

  @Override
  public void nodeGetInfo(NodeGetInfoRequest request, StreamObserver<NodeGetInfoResponse> response) {
    var info = NodeGetInfoResponse.newBuilder().setNodeId(nodeId).setMaxVolumesPerNode(driver.volumesMax());
    if (driver.provisions()) {
      info.getAccessibleTopologyBuilder().putSegments("example.com/zone", node.equals("node1") ? "a" : "b");
    }
    reply(response, info.build());
  }

  @Override
  public void nodeGetCapabilities(
      NodeGetCapabilitiesRequest request, StreamObserver<NodeGetCapabilitiesResponse> response) {
    var list = NodeGetCapabilitiesResponse.newBuilder();
    driver.capabilities().forEach(type -> list.addCapabilitiesBuilder().getRpcBuilder().setType(type));
    // Drivers have capabilities that are newer than the agent.
    list.addCapabilitiesBuilder().getRpcBuilder().setTypeValue(99);
    reply(response, list.build());
  }

  @Override
  public void nodeStageVolume(NodeStageVolumeRequest request, StreamObserver<NodeStageVolumeResponse> response) {
    serve(request.getVolumeId(), request, response, NodeStageVolumeResponse.getDefaultInstance(),
        volume -> mounts.stage(volume, request));
  }

  @Override
  public void nodeUnstageVolume(NodeUnstageVolumeRequest request, StreamObserver<NodeUnstageVolumeResponse> response) {
    serve(request.getVolumeId(), request, response, NodeUnstageVolumeResponse.getDefaultInstance(),
        volume -> mounts.unstage(volume, request));
  }

  @Override
  public void nodePublishVolume(NodePublishVolumeRequest request, StreamObserver<NodePublishVolumeResponse> response) {
    serve(request.getVolumeId(), request, response, NodePublishVolumeResponse.getDefaultInstance(),
        volume -> mounts.publish(volume, request));
  }

  @Override
  public void nodeUnpublishVolume(
      NodeUnpublishVolumeRequest request, StreamObserver<NodeUnpublishVolumeResponse> response) {
    serve(request.getVolumeId(), request, response, NodeUnpublishVolumeResponse.getDefaultInstance(),
        volume -> mounts.unpublish(volume, request));
  }

  @Override
  public void nodeExpandVolume(NodeExpandVolumeRequest request, StreamObserver<NodeExpandVolumeResponse> response) {
    serve(request.getVolumeId(), request, response, NodeExpandVolumeResponse.getDefaultInstance(),
        volume -> mounts.expand(volume, request));
  }

  @Override
  public void nodeGetVolumeStats(
      NodeGetVolumeStatsRequest request, StreamObserver<NodeGetVolumeStatsResponse> response) {
    serve(request.getVolumeId(), request, response, NodeGetVolumeStatsResponse.getDefaultInstance(),
        volume -> mounts.statistics(volume, request));
  }

  private <A> void serve(String id, Message request, StreamObserver<A> response, A empty, Work<A> work) {
    var method = request.getDescriptorForType().getName().replace("Request", "");
    var call = node + " " + driver.name() + " " + method + " " + id;
    try {
      array.recordCall(call + " " + TextFormat.printer().emittingSingleLine(true).printToString(request));
      Work<A> faulty = each -> withFault(each, method, empty, work);
      try {
        var volume = array.volume(id);
        // As under kubelet, statistics are read next to other calls.
        reply(response, request instanceof NodeGetVolumeStatsRequest ? faulty.on(volume) : alone(volume, faulty));
      } catch (Violation violation) {
        array.recordViolation(call + ": " + violation.getMessage());
        response.onError(Status.FAILED_PRECONDITION.withDescription(violation.getMessage()).asException());
      }
    } catch (StatusException refused) {
      response.onError(refused);
    } catch (IOException failed) {
      response.onError(Status.INTERNAL.withDescription(failed.getMessage()).asException());
    }
  }

  private <A> A alone(Volume volume, Work<A> work) throws IOException, Violation, StatusException {
    var other = callByVolume.putIfAbsent(volume.id(), Context.current());
    if (other != null) {
      CsiMounts.require(other.isCancelled(), "another call for the volume is in progress");
      throw Status.ABORTED.withDescription("an abandoned call for the volume is in progress").asException();
    }
    try {
      return work.on(volume);
    } finally {
      callByVolume.remove(volume.id());
    }
  }

  private static <A> A withFault(Volume volume, String method, A empty, Work<A> work) throws IOException, Violation {
    var file = volume.fault(method);
    var fault = read(file).map(Fault::valueOf);
    while (fault.equals(Optional.of(Fault.HANG))) {
      LockSupport.parkNanos(FAULT_POLL.toNanos());
      fault = read(file).map(Fault::valueOf);
    }
    if (fault.equals(Optional.of(Fault.ERROR))) {
      throw new IOException("the array is on fire");
    }
    var result = fault.equals(Optional.of(Fault.LIE)) ? empty : work.on(volume);
    if (fault.equals(Optional.of(Fault.CRASH))) {
      Files.delete(file);
      Runtime.getRuntime().halt(1);
    }
    return result;
  }
}
