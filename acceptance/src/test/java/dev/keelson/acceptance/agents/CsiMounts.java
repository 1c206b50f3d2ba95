package dev.keelson.acceptance.agents;

import static dev.keelson.acceptance.agents.StorageArray.read;
import static dev.keelson.agent.csi.proto.NodeServiceCapability.RPC.Type.EXPAND_VOLUME;
import static dev.keelson.agent.csi.proto.NodeServiceCapability.RPC.Type.GET_VOLUME_STATS;
import static dev.keelson.agent.csi.proto.NodeServiceCapability.RPC.Type.SINGLE_NODE_MULTI_WRITER;
import static dev.keelson.agent.csi.proto.NodeServiceCapability.RPC.Type.STAGE_UNSTAGE_VOLUME;
import static dev.keelson.agent.csi.proto.NodeServiceCapability.RPC.Type.VOLUME_MOUNT_GROUP;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.acceptance.agents.StorageArray.Volume;
import dev.keelson.agent.csi.proto.NodeExpandVolumeRequest;
import dev.keelson.agent.csi.proto.NodeExpandVolumeResponse;
import dev.keelson.agent.csi.proto.NodeGetVolumeStatsRequest;
import dev.keelson.agent.csi.proto.NodeGetVolumeStatsResponse;
import dev.keelson.agent.csi.proto.NodePublishVolumeRequest;
import dev.keelson.agent.csi.proto.NodePublishVolumeResponse;
import dev.keelson.agent.csi.proto.NodeServiceCapability.RPC;
import dev.keelson.agent.csi.proto.NodeStageVolumeRequest;
import dev.keelson.agent.csi.proto.NodeStageVolumeResponse;
import dev.keelson.agent.csi.proto.NodeUnpublishVolumeRequest;
import dev.keelson.agent.csi.proto.NodeUnpublishVolumeResponse;
import dev.keelson.agent.csi.proto.NodeUnstageVolumeRequest;
import dev.keelson.agent.csi.proto.NodeUnstageVolumeResponse;
import dev.keelson.agent.csi.proto.VolumeCapability;
import dev.keelson.agent.csi.proto.VolumeCapability.AccessMode.Mode;
import dev.keelson.agent.csi.proto.VolumeUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a driver does on a node, with bind mounts and loop devices. Every call is idempotent. It refuses what the CSI
 * specification forbids, and paths other than kubelet's, on which real drivers rely.
 */
final class CsiMounts {
  private static final String CSI = "/var/lib/kubelet/plugins/kubernetes.io/csi/";
  private static final String STAGING = CSI + "[^/]+/[0-9a-f]{64}/globalmount";
  private static final String TARGET = "/var/lib/kubelet/pods/[^/]+/volumes/kubernetes.io~csi/[^/]+/mount";
  private static final String BLOCK_STAGING = CSI + "volumeDevices/staging/[^/]+";
  private static final String BLOCK_TARGET = CSI + "volumeDevices/publish/[^/]+/[^/]+";

  private final CsiPlugin.Driver driver;
  private final String nodeId;

  static final class Violation extends Exception {
    Violation(String message) {
      super(message);
    }
  }

  /** The root is the directory that is mounted, relative to its file system. */
  private record Mount(String root, String point) {}

  CsiMounts(CsiPlugin.Driver driver, String nodeId) {
    this.driver = driver;
    this.nodeId = nodeId;
  }

  NodeStageVolumeResponse stage(Volume volume, NodeStageVolumeRequest request) throws IOException, Violation {
    var path = request.getStagingTargetPath();
    boolean isBlock = request.getVolumeCapability().hasBlock();
    requireCapability(STAGE_UNSTAGE_VOLUME);
    require(path.matches(isBlock ? BLOCK_STAGING : STAGING), "kubelet has another staging path than " + path);
    require(Files.isDirectory(Path.of(path)), "the staging path is not a directory");
    requireSupported(request.getVolumeCapability());
    requireAttached(volume, request.getPublishContextMap());
    requireCredentials("stage", request.getSecretsMap());
    requireAttributes(request.getVolumeContextMap());
    if (!isBlock) {
      Files.writeString(volume.staged(nodeId), "");
      bind(volume.files().toString(), path);
    } else if (!Files.exists(volume.staged(nodeId))) {
      var device = run("losetup", "-f");
      run("losetup", device, volume.disk().toString());
      Files.writeString(volume.staged(nodeId), device);
    }
    return NodeStageVolumeResponse.getDefaultInstance();
  }

  NodeUnstageVolumeResponse unstage(Volume volume, NodeUnstageVolumeRequest request) throws IOException, Violation {
    var path = request.getStagingTargetPath();
    requireCapability(STAGE_UNSTAGE_VOLUME);
    require(path.matches(STAGING + "|" + BLOCK_STAGING), "kubelet has another staging path than " + path);
    require(volume.publications(nodeId).isEmpty(), "the volume is still published");
    var content = "/" + volume.directory().getFileName() + "/files";
    var others = mounts().filter(mount -> mount.root().contains(content) && !mount.point().equals(path)).toList();
    require(others.isEmpty(), "the volume is still mounted: " + others);
    unmount(path);
    var device = read(volume.staged(nodeId)).orElse("");
    if (!device.isEmpty()) {
      run("losetup", "-d", device);
    }
    Files.deleteIfExists(volume.staged(nodeId));
    return NodeUnstageVolumeResponse.getDefaultInstance();
  }

  NodePublishVolumeResponse publish(Volume volume, NodePublishVolumeRequest request) throws IOException, Violation {
    var target = Path.of(request.getTargetPath());
    var published = volume.published(nodeId, request.getTargetPath());
    boolean isBlock = request.getVolumeCapability().hasBlock();
    require(target.toString().matches(isBlock ? BLOCK_TARGET : TARGET), "kubelet has another target than " + target);
    require(Files.isDirectory(target.resolve("..").normalize()), "the target's parent is not a directory");
    require(Files.exists(published) || !Files.exists(target), "the target exists, but the driver has to create it");
    requireSupported(request.getVolumeCapability());
    requireAttached(volume, request.getPublishContextMap());
    requireCredentials("publish", request.getSecretsMap());
    requireAttributes(request.getVolumeContextMap());
    var source = source(volume, request);
    Files.writeString(published, "");
    if (!Files.exists(target)) {
      var _ = isBlock ? Files.createFile(target) : Files.createDirectory(target);
    }
    // Always writable: a remount would not propagate to the node, so the agent has to protect a read-only volume.
    bind(source, target.toString());
    return NodePublishVolumeResponse.getDefaultInstance();
  }

  private String source(Volume volume, NodePublishVolumeRequest request) throws IOException, Violation {
    var staging = request.getStagingTargetPath();
    if (driver.capabilities().contains(STAGE_UNSTAGE_VOLUME)) {
      boolean isBlock = request.getVolumeCapability().hasBlock();
      require(Files.exists(volume.staged(nodeId)) && (isBlock || isMounted(staging)), "the volume is not staged");
      return isBlock ? Files.readString(volume.staged(nodeId)) : staging;
    }
    require(staging.isEmpty(), "the driver does not stage volumes");
    // Like a driver for secrets, this one shows the pod what it was given.
    for (var values : List.of(request.getVolumeContextMap(), request.getSecretsMap())) {
      for (var value : values.entrySet()) {
        Files.writeString(volume.files().resolve(value.getKey().replaceAll(".*/", "")), value.getValue() + "\n");
      }
    }
    return volume.files().toString();
  }

  NodeUnpublishVolumeResponse unpublish(Volume volume, NodeUnpublishVolumeRequest request)
      throws IOException, Violation {
    var target = request.getTargetPath();
    require(target.matches(TARGET + "|" + BLOCK_TARGET), "kubelet has another target than " + target);
    unmount(target);
    Files.deleteIfExists(Path.of(target));
    Files.deleteIfExists(volume.published(nodeId, target));
    return NodeUnpublishVolumeResponse.getDefaultInstance();
  }

  NodeExpandVolumeResponse expand(Volume volume, NodeExpandVolumeRequest request) throws IOException, Violation {
    long bytes = request.getCapacityRange().getRequiredBytes();
    requireCapability(EXPAND_VOLUME);
    require(isMounted(request.getVolumePath()), "the volume is not at " + request.getVolumePath());
    require(bytes >= size(volume), "a volume cannot shrink to " + bytes + " bytes");
    requireCredentials("expand", request.getSecretsMap());
    Files.writeString(volume.size(), Long.toString(bytes));
    return NodeExpandVolumeResponse.newBuilder().setCapacityBytes(bytes).build();
  }

  /** The numbers are not those of the file system, so a test sees where they come from. */
  NodeGetVolumeStatsResponse statistics(Volume volume, NodeGetVolumeStatsRequest request)
      throws IOException, Violation {
    requireCapability(GET_VOLUME_STATS);
    if (!isMounted(request.getVolumePath())) {
      throw new IOException("the volume is not at " + request.getVolumePath());
    }
    long size = size(volume);
    return NodeGetVolumeStatsResponse.newBuilder()
        .addUsage(VolumeUsage.newBuilder().setUnit(VolumeUsage.Unit.INODES).setTotal(100).setUsed(7).setAvailable(93))
        .addUsage(VolumeUsage.newBuilder().setUnit(VolumeUsage.Unit.BYTES).setTotal(size).setUsed(1234)
            .setAvailable(size - 1234))
        .build();
  }

  private static long size(Volume volume) throws IOException {
    return Long.parseLong(Files.readString(volume.size()));
  }

  private void requireCapability(RPC.Type type) throws Violation {
    require(driver.capabilities().contains(type), "the driver does not have the capability " + type);
  }

  private void requireSupported(VolumeCapability capability) throws Violation {
    var mode = capability.getAccessMode().getMode();
    require(capability.hasBlock() || capability.hasMount(), "the access type is missing");
    require(mode != Mode.UNKNOWN, "the access mode is missing");
    if (mode == Mode.SINGLE_NODE_SINGLE_WRITER || mode == Mode.SINGLE_NODE_MULTI_WRITER) {
      requireCapability(SINGLE_NODE_MULTI_WRITER);
    }
    if (!capability.getMount().getVolumeMountGroup().isEmpty()) {
      requireCapability(VOLUME_MOUNT_GROUP);
    }
  }

  private void requireAttached(Volume volume, Map<String, String> context) throws IOException, Violation {
    require(!driver.attaches() || read(volume.attachment()).equals(Optional.of(nodeId)), "the volume is not attached");
    require(context.equals(driver.attaches() ? Map.of("devicePath", volume.devicePath(nodeId)) : Map.of()),
        "the publish context is not the attacher's: " + context);
  }

  private void requireCredentials(String purpose, Map<String, String> secrets) throws Violation {
    require(!driver.provisions() || secrets.equals(Map.of("password", "for-" + purpose)),
        "the secrets are not those for " + purpose + ": " + secrets);
  }

  /** The drivers that provision do not ask for pod information. */
  private void requireAttributes(Map<String, String> context) throws Violation {
    require(!driver.provisions() || context.equals(Map.of("pool", "fast")),
        "the volume context is not the provisioner's: " + context);
  }

  static void require(boolean condition, String otherwise) throws Violation {
    if (!condition) {
      throw new Violation(otherwise);
    }
  }

  private static void bind(String source, String target) throws IOException {
    if (!isMounted(target)) {
      run("mount", "-o", "bind", source, target);
    }
  }

  private static void unmount(String path) throws IOException {
    if (isMounted(path)) {
      run("umount", path);
    }
  }

  private static boolean isMounted(String path) throws IOException {
    return mounts().anyMatch(mount -> mount.point().equals(path));
  }

  private static Stream<Mount> mounts() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/mountinfo")).stream().map(line -> line.split(" ", 6))
        .map(fields -> new Mount(fields[3], fields[4]));
  }

  private static String run(String... command) throws IOException {
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + ": " + output);
    }
    return output;
  }
}
