package dev.keelson.agent.node;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes a Node object as kubelet does. */
final class NodeReport {
  /** Sorted. The scheduler and the API server let a pod use such a feature only on nodes that declare it. */
  private static final List<String> DECLARED_FEATURES = List.of("InPlacePodLevelResourcesVerticalScaling",
      "InPlacePodVerticalScalingInitContainers", "RestartAllContainersOnContainerExits");

  private NodeReport() {}

  /** The object to register. */
  static ObjectNode node(LiveNode live, ObjectNode status) {
    var node = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Node");
    var metadata = node.putObject("metadata").put("name", live.info().name());
    labels(live.info()).forEach(metadata.putObject("labels")::put);
    metadata.putObject("annotations").put(VolumeAnnotations.MANAGED_ATTACH, "true");
    var spec = node.putObject("spec");
    live.info().taints().forEach(taint -> spec.withArrayProperty("taints").add(taint.json()));
    if (!live.info().providerId().isEmpty()) {
      spec.put("providerID", live.info().providerId());
    }
    node.set("status", status);
    return node;
  }

  /** In one order, so that two reports of the same are equal. */
  static Map<String, String> labels(NodeInfo info) {
    var labels = new TreeMap<>(info.labels());
    var architecture = info.machine().architecture();
    labels.putAll(Map.of("kubernetes.io/hostname", info.name(), "kubernetes.io/os", "linux", "beta.kubernetes.io/os",
        "linux", "kubernetes.io/arch", architecture, "beta.kubernetes.io/arch", architecture));
    return labels;
  }

  /**
   * Its status.
   *
   * @param conditions as they are written
   */
  static ObjectNode status(LiveNode live, List<NodeImage> images, ArrayNode conditions) {
    var status = JsonNodeFactory.instance.objectNode();
    live.capacityNow().forEach(status.putObject("capacity")::put);
    live.allocatableNow().forEach(status.putObject("allocatable")::put);
    status.set("conditions", conditions);
    var addresses = status.putArray("addresses");
    live.info().addresses().forEach(address ->
        addresses.addObject().put("type", "InternalIP").put("address", address));
    addresses.addObject().put("type", "Hostname").put("address", live.info().name());
    status.putObject("daemonEndpoints").putObject("kubeletEndpoint").put("Port", live.port());
    status.set("nodeInfo", info(live));
    live.vitals().runtimeHandlers().forEach(
        handler -> status.withArrayProperty("runtimeHandlers").add(handler.json()));
    live.vitals().hasGroupsPolicy().ifPresent(has -> status.putObject("features").put("supplementalGroupsPolicy", has));
    DECLARED_FEATURES.forEach(feature -> status.withArrayProperty("declaredFeatures").add(feature));
    if (!images.isEmpty()) {
      status.set("images", images(images));
    }
    return status;
  }

  private static ArrayNode images(List<NodeImage> images) {
    var written = JsonNodeFactory.instance.arrayNode();
    for (var image : images) {
      var entry = written.addObject();
      image.names().forEach(entry.putArray("names")::add);
      entry.put("sizeBytes", image.sizeBytes());
    }
    return written;
  }

  private static ObjectNode info(LiveNode live) {
    var machine = live.info().machine();
    var ids = live.ids();
    var info = JsonNodeFactory.instance.objectNode()
        .put("machineID", ids.machine()).put("systemUUID", ids.system()).put("bootID", ids.boot())
        .put("kernelVersion", machine.kernelVersion()).put("osImage", machine.osImage())
        .put("containerRuntimeVersion", machine.runtime()).put("kubeletVersion", machine.kubeletVersion())
        .put("kubeProxyVersion", "").put("operatingSystem", "linux").put("architecture", machine.architecture());
    if (machine.swapBytes() > 0) {
      info.putObject("swap").put("capacity", machine.swapBytes());
    }
    return info;
  }
}
