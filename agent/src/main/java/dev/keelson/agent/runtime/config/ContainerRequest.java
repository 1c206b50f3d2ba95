package dev.keelson.agent.runtime.config;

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
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.VolumeMount;
import java.util.List;
import java.util.Map;

/**
 * What a runtime needs to create a container.
 *
 * @param attempt counts from 0, and names the log file
 * @param imageId the id to which the container's image name was resolved
 */
public record ContainerRequest(
    Pod pod, Container container, int attempt, String imageId, Map<String, String> environment,
    List<MountPoint> mounts) {
  /** Returns the log's path relative to the pod's log directory. */
  public static String logPath(String container, int attempt) {
    return container + "/" + attempt + ".log";
  }

  public ContainerConfig config(LinuxContainerSecurityContext security, ContainerResources resources)
      throws ConfigFailure {
    var name = container.name();
    var config = ContainerConfig.newBuilder()
        .setMetadata(ContainerMetadata.newBuilder().setName(name).setAttempt(attempt))
        .setImage(ImageSpec.newBuilder().setImage(imageId))
        .addAllCommand(Environment.expand(container.command(), environment))
        .addAllArgs(Environment.expand(container.args(), environment))
        .setWorkingDir(container.workingDir())
        .putLabels(Labels.CONTAINER_NAME, name)
        .putLabels(Labels.POD_NAME, pod.name())
        .putLabels(Labels.POD_NAMESPACE, pod.namespace())
        .putLabels(Labels.POD_UID, pod.uid())
        .putAnnotations(Labels.IMAGE, container.image())
        .setStopSignal(stopSignal())
        .setLogPath(logPath(name, attempt))
        .setStdin(container.stdin())
        .setStdinOnce(container.stdinOnce())
        .setTty(container.tty())
        .setLinux(LinuxContainerConfig.newBuilder().setSecurityContext(security).setResources(limits(resources)));
    if (container.lifecycle().hasPreStop()) {
      config.putAnnotations(Labels.PRE_STOP, container.lifecycle().preStop().toString());
      if (container.hasPorts()) {
        config.putAnnotations(Labels.PORTS, container.ports().json().toString());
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
    var name = container.lifecycle().stopSignalText().replace("+", "PLUS").replace("-", "MINUS");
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
    var names = container.volumeMounts().stream()
        .filter(mount -> point.containerPath().equals(absolute(mount.mountPath())))
        .map(VolumeMount::name).toList();
    return pod.spec().volumes().stream().filter(volume -> names.contains(volume.name()))
        .allMatch(volume -> volume.hasEmptyDir() || volume.hasConfigMap() || volume.hasSecret()
            || volume.hasDownwardAPI() || volume.hasProjected());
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
          case NONE, UNSET, UNRECOGNIZED -> MountPropagation.PROPAGATION_PRIVATE;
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
