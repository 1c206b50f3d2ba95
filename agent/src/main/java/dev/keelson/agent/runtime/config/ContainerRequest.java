package dev.keelson.agent.runtime.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.keelson.agent.cgroup.ContainerResources;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.Environment;
import dev.keelson.agent.runtime.cri.proto.ContainerConfig;
import dev.keelson.agent.runtime.cri.proto.ContainerMetadata;
import dev.keelson.agent.runtime.cri.proto.HugepageLimit;
import dev.keelson.agent.runtime.cri.proto.ImageSpec;
import dev.keelson.agent.runtime.cri.proto.KeyValue;
import dev.keelson.agent.runtime.cri.proto.LinuxContainerConfig;
import dev.keelson.agent.runtime.cri.proto.LinuxContainerResources;
import dev.keelson.agent.runtime.cri.proto.LinuxContainerSecurityContext;
import dev.keelson.agent.runtime.cri.proto.Mount;
import dev.keelson.agent.runtime.cri.proto.MountPropagation;
import dev.keelson.agent.runtime.cri.proto.Signal;
import dev.keelson.agent.runtime.cri.proto.UserNamespace;
import dev.keelson.agent.volume.BlockDevice;
import dev.keelson.agent.volume.MountPoint;
import dev.keelson.orchestrator.object.Metadata;
import java.util.List;
import java.util.Map;

/**
 * What a runtime needs to create a container.
 *
 * @param container as the pod has it
 * @param attempt from 0; names the log
 * @param imageId the image that was found under the container's name for it
 */
public record ContainerRequest(
    ObjectNode pod, JsonNode container, int attempt, String imageId, Map<String, String> environment,
    List<MountPoint> mounts) {
  private static final List<String> PRIVATE_VOLUMES =
      List.of("emptyDir", "configMap", "secret", "downwardAPI", "projected");

  /** The log's path below the pod's directory of logs. */
  public static String log(String container, int attempt) {
    return container + "/" + attempt + ".log";
  }

  public ContainerConfig config(LinuxContainerSecurityContext security, ContainerResources resources)
      throws ConfigFailure {
    var name = container.path("name").asText();
    var config = ContainerConfig.newBuilder()
        .setMetadata(ContainerMetadata.newBuilder().setName(name).setAttempt(attempt))
        .setImage(ImageSpec.newBuilder().setImage(imageId))
        .addAllCommand(Environment.expand(container.path("command"), environment))
        .addAllArgs(Environment.expand(container.path("args"), environment))
        .setWorkingDir(container.path("workingDir").asText(""))
        .putLabels(Labels.CONTAINER_NAME, name)
        .putLabels(Labels.POD_NAME, Metadata.name(pod))
        .putLabels(Labels.POD_NAMESPACE, Metadata.namespace(pod))
        .putLabels(Labels.POD_UID, Metadata.uid(pod))
        .putAnnotations(Labels.IMAGE, container.path("image").asText())
        .setStopSignal(stopSignal())
        .setLogPath(log(name, attempt))
        .setStdin(container.path("stdin").asBoolean(false))
        .setStdinOnce(container.path("stdinOnce").asBoolean(false))
        .setTty(container.path("tty").asBoolean(false))
        .setLinux(LinuxContainerConfig.newBuilder().setSecurityContext(security).setResources(limits(resources)));
    if (container.path("lifecycle").has("preStop")) {
      config.putAnnotations(Labels.PRE_STOP, container.path("lifecycle").path("preStop").toString());
      if (container.has("ports")) {
        config.putAnnotations(Labels.PORTS, container.path("ports").toString());
      }
    }
    environment.forEach((key, value) -> config.addEnvs(
        KeyValue.newBuilder().setKey(key).setValue(ByteString.copyFromUtf8(value))));
    mounts.forEach(each -> config.addMounts(mount(each, security.getNamespaceOptions().getUsernsOptions())));
    var images = mounts.stream().flatMap(each -> each.image().stream()).map(MountPoint.ImageSource::image).toList();
    if (!images.isEmpty()) {
      config.putAnnotations(Labels.VOLUME_IMAGES, String.join(",", images));
    }
    return config.build();
  }

  /** CRI writes {@code SIGRTMIN+1} as {@code SIGRTMINPLUS1}. Without a known name, the image's signal is sent. */
  private Signal stopSignal() {
    var name = container.path("lifecycle").path("stopSignal").asText("").replace("+", "PLUS").replace("-", "MINUS");
    var known = Signal.getDescriptor().findValueByName("SIGNAL_" + name);
    return known == null ? Signal.SIGNAL_RUNTIME_DEFAULT : Signal.valueOf(known);
  }

  public static LinuxContainerResources limits(ContainerResources resources) {
    var limits = LinuxContainerResources.newBuilder()
        .setCpuShares(resources.cpuShares()).setCpuQuota(resources.cpuQuota()).setCpuPeriod(resources.cpuPeriod())
        .setMemoryLimitInBytes(resources.memoryLimitBytes()).setOomScoreAdj(resources.oomScoreAdj())
        .putAllUnified(resources.files());
    resources.hugePages().forEach((size, bytes) ->
        limits.addHugepageLimits(HugepageLimit.newBuilder().setPageSize(size).setLimit(bytes)));
    return limits.build();
  }

  /**
   * Whether the files belong to this pod alone, so that the runtime may give them the pod's SELinux label. Those of
   * hostPath volumes and claims are shared with the node or with other pods.
   */
  private boolean isPrivate(MountPoint point) {
    var names = container.path("volumeMounts").valueStream()
        .filter(mount -> point.containerPath().equals(absolute(mount.path("mountPath").asText())))
        .map(mount -> mount.path("name").asText()).toList();
    return pod.path("spec").path("volumes").valueStream().filter(volume -> names.contains(volume.path("name").asText()))
        .allMatch(volume -> PRIVATE_VOLUMES.stream().anyMatch(volume::has));
  }

  public static ContainerConfig withBlockDevices(ContainerConfig config, List<BlockDevice> devices) {
    var builder = config.toBuilder();
    devices.forEach(device -> builder.addDevicesBuilder().setContainerPath(absolute(device.containerPath()))
        .setHostPath(device.hostPath()).setPermissions(device.readOnly() ? "r" : "mrw"));
    return builder.build();
  }

  private static String absolute(String path) {
    return path.startsWith("/") ? path : "/" + path;
  }

  private Mount mount(MountPoint point, UserNamespace users) {
    var mount = Mount.newBuilder().setContainerPath(point.containerPath()).setHostPath(point.hostPath())
        .setReadonly(point.readOnly()).setRecursiveReadOnly(point.recursiveReadOnly())
        .setSelinuxRelabel(isPrivate(point))
        .setPropagation(switch (point.propagation()) {
          case NONE -> MountPropagation.PROPAGATION_PRIVATE;
          case HOST_TO_CONTAINER -> MountPropagation.PROPAGATION_HOST_TO_CONTAINER;
          case BIDIRECTIONAL -> MountPropagation.PROPAGATION_BIDIRECTIONAL;
        });
    // An image is mounted as an overlay, which the kernel cannot idmap.
    point.image().ifPresentOrElse(
        source -> mount.setImage(ImageSpec.newBuilder().setImage(source.image())).setImageSubPath(source.subPath()),
        () -> mount.addAllUidMappings(users.getUidsList()).addAllGidMappings(users.getGidsList()));
    return mount.build();
  }
}
