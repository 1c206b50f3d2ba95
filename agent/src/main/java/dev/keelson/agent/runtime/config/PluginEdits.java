package dev.keelson.agent.runtime.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.agent.device.plugin.Allocation;
import dev.keelson.agent.device.plugin.Allocations;
import dev.keelson.agent.device.plugin.DeviceEdits;
import dev.keelson.agent.runtime.cri.proto.Container;
import dev.keelson.agent.runtime.cri.proto.ContainerConfig;
import dev.keelson.agent.runtime.cri.proto.Device;
import dev.keelson.agent.runtime.cri.proto.Mount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds to a container what device plugins have allocated for it. In a conflict, the pod's own settings win. */
public record PluginEdits(List<Allocation> allocations) {
  private static final Logger LOG = LoggerFactory.getLogger(PluginEdits.class);
  private static final String CDI_ANNOTATION = "cdi.k8s.io/";
  /** The runtime sends all annotations with each list of its containers. */
  private static final int RECORD_CHARS_MAX = 16 << 10;

  /** Returns the plugins' variables, overridden by the container's own. */
  public Map<String, String> environment(Map<String, String> own) {
    if (allocations.isEmpty()) {
      return own;
    }
    var all = new LinkedHashMap<String, String>();
    allocations.forEach(each -> each.edits().environment().forEach(all::putIfAbsent));
    all.putAll(own);
    return all;
  }

  /** Adds the plugins' CDI names, including those in annotations, which a runtime without CDI would ignore. */
  public List<String> cdiNames(List<String> claimed) {
    var names = new ArrayList<>(claimed);
    for (var allocation : allocations) {
      names.addAll(allocation.edits().cdiNames());
      allocation.edits().annotations().forEach((key, value) -> {
        if (key.startsWith(CDI_ANNOTATION)) {
          names.addAll(Arrays.asList(value.split(",", -1)));
        }
      });
    }
    return names.stream().distinct().toList();
  }

  /** Adds mounts, device files and annotations. */
  public ContainerConfig applyTo(ContainerConfig config) {
    if (allocations.isEmpty()) {
      return config;
    }
    var edited = config.toBuilder();
    var ids = JsonNodeFactory.instance.objectNode();
    allocations.forEach(each -> each.ids().forEach(ids.putArray(each.resource())::add));
    if (ids.toString().length() <= RECORD_CHARS_MAX) {
      edited.putAnnotations(Labels.DEVICES, ids.toString());
    }
    allocations.forEach(each -> apply(each.edits(), edited));
    return edited.build();
  }

  private static void apply(DeviceEdits edits, ContainerConfig.Builder config) {
    for (var mount : edits.mounts()) {
      if (config.getMountsList().stream().noneMatch(other -> other.getContainerPath().equals(mount.containerPath()))) {
        config.addMounts(Mount.newBuilder().setContainerPath(mount.containerPath()).setHostPath(mount.hostPath())
            .setReadonly(mount.readOnly()));
      }
    }
    for (var node : edits.nodes()) {
      if (config.getDevicesList().stream().noneMatch(other -> other.getContainerPath().equals(node.containerPath()))) {
        config.addDevices(Device.newBuilder().setContainerPath(node.containerPath()).setHostPath(node.hostPath())
            .setPermissions(node.permissions()));
      }
    }
    edits.annotations().forEach((key, value) -> config.putAnnotations(key, config.getAnnotationsOrDefault(key, value)));
  }

  /** Reports the devices that a running container was created with, in case the checkpoint has lost them. */
  public static void recover(Container container, Allocations allocations) {
    if (!container.containsAnnotations(Labels.DEVICES)) {
      return;
    }
    try {
      new ObjectMapper().readTree(container.getAnnotationsOrThrow(Labels.DEVICES)).forEachEntry((resource, ids) ->
          allocations.recover(container.getLabelsOrDefault(Labels.POD_UID, ""), container.getMetadata().getName(),
              resource, ids.valueStream().map(JsonNode::asText).toList()));
    } catch (JsonProcessingException invalid) {
      LOG.warn("Ignoring the invalid annotation {} of container {}", Labels.DEVICES, container.getId());
    }
  }
}
