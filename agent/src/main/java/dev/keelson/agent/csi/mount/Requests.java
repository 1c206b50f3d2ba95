package dev.keelson.agent.csi.mount;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.DriverClient;
import dev.keelson.agent.csi.proto.CapacityRange;
import dev.keelson.agent.csi.proto.NodeExpandVolumeRequest;
import dev.keelson.agent.csi.proto.NodePublishVolumeRequest;
import dev.keelson.agent.csi.proto.NodeServiceCapability.RPC;
import dev.keelson.agent.csi.proto.NodeStageVolumeRequest;
import dev.keelson.agent.csi.proto.VolumeCapability;
import dev.keelson.agent.csi.proto.VolumeCapability.AccessMode.Mode;
import dev.keelson.agent.volume.files.Ownership;
import dev.keelson.orchestrator.types.core.v1.CSIPersistentVolumeSource;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeAccessMode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Builds the requests that set up a pod's volume, according to the driver's capabilities and its CSIDriver. */
record Requests(MountContext services, PodVolume volume, DriverSettings settings, DriverClient driver) {
  private static final String PREFIX = "csi.storage.k8s.io/";

  boolean isStaged() throws CsiFailure {
    return !volume.ephemeral() && driver.hasCapability(RPC.Type.STAGE_UNSTAGE_VOLUME);
  }

  /** Returns "" if the volume is not staged, except for a block device, for which kubelet always sends the path. */
  String stagingPath() throws CsiFailure {
    return isStaged() || volume.block() ? services.layout().target(volume.publication().staging()).toString() : "";
  }

  NodeStageVolumeRequest stage(Map<String, String> publishContext) throws CsiFailure, InterruptedException {
    return NodeStageVolumeRequest.newBuilder().setVolumeId(volume.volume().handle())
        .putAllPublishContext(publishContext).setStagingTargetPath(stagingPath()).setVolumeCapability(capability())
        .putAllSecrets(services.cluster().secret(source().nodeStageSecretRef(), "nodeStageSecretRef"))
        .putAllVolumeContext(source().volumeAttributes()).build();
  }

  NodePublishVolumeRequest publish(Map<String, String> publishContext)
      throws CsiFailure, IOException, InterruptedException {
    var context = new HashMap<>(source().volumeAttributes());
    var secrets = services.cluster().secret(source().nodePublishSecretRef(), "nodePublishSecretRef");
    var pod = volume.pod();
    if (settings.spec().podInfoOnMount().orElse(false)) {
      context.put(PREFIX + "pod.name", pod.name());
      context.put(PREFIX + "pod.namespace", pod.namespace());
      context.put(PREFIX + "pod.uid", pod.uid());
      context.put(PREFIX + "serviceAccount.name", pod.spec().serviceAccountName());
      context.put(PREFIX + "ephemeral", Boolean.toString(volume.ephemeral()));
    }
    if (!settings.spec().tokenRequests().isEmpty()) {
      var tokens = JsonNodeFactory.instance.objectNode();
      settings.spec().tokenRequests()
          .forEach(request -> tokens.set(request.audience(), services.host().token(pod, request).json()));
      (settings.spec().serviceAccountTokenInSecrets().orElse(false) ? secrets : context)
          .put(PREFIX + "serviceAccount.tokens", tokens.toString());
    }
    return NodePublishVolumeRequest.newBuilder().setVolumeId(volume.volume().handle())
        .putAllPublishContext(publishContext).setStagingTargetPath(stagingPath())
        .setTargetPath(services.layout().targetForDriver(volume.publication())).setVolumeCapability(capability())
        .setReadonly(volume.readOnly()).putAllSecrets(secrets).putAllVolumeContext(context).build();
  }

  NodeExpandVolumeRequest expand(long bytes) throws CsiFailure, IOException, InterruptedException {
    return NodeExpandVolumeRequest.newBuilder().setVolumeId(volume.volume().handle())
        .setVolumePath(services.layout().targetForDriver(volume.publication())).setStagingTargetPath(stagingPath())
        .setCapacityRange(CapacityRange.newBuilder().setRequiredBytes(bytes)).setVolumeCapability(capability())
        .putAllSecrets(services.cluster().secret(source().nodeExpandSecretRef(), "nodeExpandSecretRef")).build();
  }

  private CSIPersistentVolumeSource source() {
    return volume.volume().csi();
  }

  private VolumeCapability capability() throws CsiFailure {
    var capability = VolumeCapability.newBuilder();
    capability.getAccessModeBuilder().setMode(mode());
    if (volume.block()) {
      return capability.setBlock(VolumeCapability.BlockVolume.getDefaultInstance()).build();
    }
    var mount = VolumeCapability.MountVolume.newBuilder().setFsType(volume.fsType());
    mount.addAllMountFlags(volume.volume().volumeSpec().mountOptions());
    var group = Ownership.of(volume.pod()).group();
    if (group.isPresent() && driver.hasCapability(RPC.Type.VOLUME_MOUNT_GROUP)) {
      mount.setVolumeMountGroup(Integer.toString(group.getAsInt()));
    }
    return capability.setMount(mount).build();
  }

  /** As in kubelet, the first access mode of the volume decides. */
  private Mode mode() throws CsiFailure {
    boolean precise = driver.hasCapability(RPC.Type.SINGLE_NODE_MULTI_WRITER);
    return switch (volume.accessModes().stream().findFirst().orElse(PersistentVolumeAccessMode.UNSET)) {
      case READ_ONLY_MANY -> Mode.MULTI_NODE_READER_ONLY;
      case READ_WRITE_MANY -> Mode.MULTI_NODE_MULTI_WRITER;
      case READ_WRITE_ONCE_POD -> precise ? Mode.SINGLE_NODE_SINGLE_WRITER : Mode.SINGLE_NODE_WRITER;
      default -> precise ? Mode.SINGLE_NODE_MULTI_WRITER : Mode.SINGLE_NODE_WRITER;
    };
  }
}
