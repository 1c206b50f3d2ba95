package dev.keelson.agent.node;

import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.types.core.v1.ContainerImage;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeAddress;
import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import dev.keelson.orchestrator.types.core.v1.NodeRuntimeHandler;
import dev.keelson.orchestrator.types.core.v1.NodeRuntimeHandlerFeatures;
import dev.keelson.orchestrator.types.core.v1.NodeStatus;
import dev.keelson.orchestrator.types.core.v1.NodeSystemInfo;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds a Node object as kubelet does. */
final class NodeReport {
  /** Sorted. The scheduler and the API server let a pod use such a feature only on nodes that declare it. */
  private static final List<String> DECLARED_FEATURES = List.of("InPlacePodLevelResourcesVerticalScaling",
      "InPlacePodVerticalScalingInitContainers", "RestartAllContainersOnContainerExits");

  private NodeReport() {}

  static Node node(LiveNode live, NodeStatus status) {
    var node = Node.create();
    node.editMetadata().setName(live.info().name()).setLabels(labels(live.info()))
        .editAnnotations().put(VolumeAnnotations.MANAGED_ATTACH, "true");
    node.editSpec().setTaints(live.info().taints().stream().map(InitialTaint::toTaint).toList())
        .setProviderID(live.info().providerId()).omitEmpty();
    announceFailover(live, node);
    return node.setStatus(status);
  }

  static void announceFailover(LiveNode live, Node node) {
    if (!live.isHollow()) {
      node.editMetadata().editAnnotations().put(Machines.ANNOTATION, live.info().machine().kubeletVersion());
    }
  }

  /** Returns the labels sorted, so that two reports with the same content are equal. */
  static Map<String, String> labels(NodeInfo info) {
    var labels = new TreeMap<>(info.labels());
    var architecture = info.machine().architecture();
    labels.putAll(Map.of("kubernetes.io/hostname", info.name(), "kubernetes.io/os", "linux", "beta.kubernetes.io/os",
        "linux", "kubernetes.io/arch", architecture, "beta.kubernetes.io/arch", architecture));
    return labels;
  }

  static NodeStatus status(LiveNode live, List<NodeImage> images, List<NodeCondition> conditions) {
    var status = NodeStatus.empty();
    status.editCapacity().texts().putAll(live.capacityNow());
    status.editAllocatable().texts().putAll(live.allocatableNow());
    status.setConditions(conditions);
    var addresses = status.editAddresses();
    live.info().addresses().forEach(ip -> addresses.add(NodeAddress.empty().setType("InternalIP").setAddress(ip)));
    live.info().externalAddresses()
        .forEach(ip -> addresses.add(NodeAddress.empty().setType("ExternalIP").setAddress(ip)));
    addresses.add(NodeAddress.empty().setType("Hostname").setAddress(live.info().name()));
    status.editDaemonEndpoints().editKubeletEndpoint().setPort(live.port());
    status.setNodeInfo(info(live));
    for (var handler : live.vitals().runtimeHandlers()) {
      var features = NodeRuntimeHandlerFeatures.empty().setRecursiveReadOnlyMounts(handler.recursiveReadOnlyMounts())
          .setUserNamespaces(handler.userNamespaces());
      status.editRuntimeHandlers().add(NodeRuntimeHandler.empty().setName(handler.name()).setFeatures(features));
    }
    live.vitals().hasGroupsPolicy().ifPresent(has -> status.editFeatures().setSupplementalGroupsPolicy(has));
    status.setDeclaredFeatures(DECLARED_FEATURES);
    images.forEach(image ->
        status.editImages().add(ContainerImage.empty().setNames(image.names()).setSizeBytes(image.sizeBytes())));
    return status;
  }

  private static NodeSystemInfo info(LiveNode live) {
    var machine = live.info().machine();
    var ids = live.ids();
    var info = NodeSystemInfo.empty().setMachineID(ids.machine()).setSystemUUID(ids.system()).setBootID(ids.boot())
        .setKernelVersion(machine.kernelVersion()).setOsImage(machine.osImage())
        .setContainerRuntimeVersion(machine.runtime()).setKubeletVersion(machine.kubeletVersion())
        .setKubeProxyVersion("").setOperatingSystem("linux").setArchitecture(machine.architecture());
    if (machine.swapBytes() > 0) {
      info.editSwap().setCapacity(machine.swapBytes());
    }
    return info;
  }
}
