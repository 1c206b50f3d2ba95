package dev.keelson.agent.device.podresources;

import dev.keelson.agent.device.DraClaims;
import dev.keelson.agent.device.PreparedClaim;
import dev.keelson.agent.device.plugin.Allocations;
import dev.keelson.agent.device.podresources.proto.AllocatableResponse;
import dev.keelson.agent.device.podresources.proto.ContainerDevices;
import dev.keelson.agent.device.podresources.proto.ContainerResources;
import dev.keelson.agent.device.podresources.proto.DynamicResource;
import dev.keelson.agent.device.podresources.proto.PodResources;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.stream.Stream;

/** Builds the messages of the pod resources API. */
record ResponseBuilder(Allocations allocations, DraClaims claims) {
  /** Describes a pod. Init containers are listed only if they are sidecars. */
  PodResources pod(Pod pod) {
    var spec = pod.spec();
    var sidecars = spec.initContainers().stream().filter(Containers::isSidecar);
    var containers = Stream.concat(sidecars, spec.containers().stream()).map(each -> container(pod, each));
    return PodResources.newBuilder().setName(pod.name()).setNamespace(pod.namespace())
        .addAllContainers(containers.toList()).build();
  }

  private ContainerResources container(Pod pod, Container container) {
    var message = ContainerResources.newBuilder().setName(container.name());
    allocations.of(pod.uid()).stream().filter(each -> each.container().equals(message.getName()))
        .forEach(each -> each.ids().forEach(id -> message.addDevices(device(each.resource(), id))));
    claims.preparedFor(pod, container).forEach(claim -> message.addDynamicResources(claim(claim)));
    return message.build();
  }

  AllocatableResponse allocatable() {
    var response = AllocatableResponse.newBuilder();
    allocations.plugins().healthy().forEach((name, ids) -> ids.forEach(id -> response.addDevices(device(name, id))));
    return response.build();
  }

  private ContainerDevices device(String resource, String id) {
    var message = ContainerDevices.newBuilder().setResourceName(resource).addDeviceIds(id);
    allocations.plugins().numaNodes(resource, id)
        .forEach(node -> message.getTopologyBuilder().addNodesBuilder().setId(node));
    return message.build();
  }

  private static DynamicResource claim(PreparedClaim claim) {
    var message = DynamicResource.newBuilder().setClaimName(claim.name()).setClaimNamespace(claim.namespace());
    for (var device : claim.devices()) {
      var entry = message.addDevicesBuilder().setDriverName(device.driver()).setPoolName(device.pool())
          .setDeviceName(device.name());
      device.cdiNames().forEach(name -> entry.addCdiDevicesBuilder().setName(name));
      if (!device.shareId().isEmpty()) {
        entry.setShareId(device.shareId());
      }
    }
    return message.build();
  }
}
