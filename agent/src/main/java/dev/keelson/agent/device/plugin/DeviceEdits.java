package dev.keelson.agent.device.plugin;

import dev.keelson.agent.device.plugin.proto.AllocateResponse;
import java.util.List;
import java.util.Map;

/** What a plugin adds to a container. It is also part of the format of the checkpoint. */
public record DeviceEdits(
    Map<String, String> environment, List<Mount> mounts, List<DeviceNode> nodes, Map<String, String> annotations,
    List<String> cdiNames) {
  static final DeviceEdits NONE = new DeviceEdits(Map.of(), List.of(), List.of(), Map.of(), List.of());

  public record Mount(String containerPath, String hostPath, boolean readOnly) {}

  public record DeviceNode(String containerPath, String hostPath, String permissions) {}

  public DeviceEdits {
    environment = Map.copyOf(environment);
    mounts = List.copyOf(mounts);
    nodes = List.copyOf(nodes);
    annotations = Map.copyOf(annotations);
    cdiNames = List.copyOf(cdiNames);
  }

  static DeviceEdits of(AllocateResponse.Container response) {
    return new DeviceEdits(response.getEnvsMap(),
        response.getMountsList().stream()
            .map(mount -> new Mount(mount.getContainerPath(), mount.getHostPath(), mount.getReadOnly())).toList(),
        response.getDevicesList().stream()
            .map(node -> new DeviceNode(node.getContainerPath(), node.getHostPath(), node.getPermissions())).toList(),
        response.getAnnotationsMap(),
        response.getCdiDevicesList().stream().map(AllocateResponse.CdiDevice::getName).toList());
  }
}
