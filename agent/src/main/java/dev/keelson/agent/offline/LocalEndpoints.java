package dev.keelson.agent.offline;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.object.SliceLabels;
import dev.keelson.orchestrator.pod.TargetPort;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.types.discovery.v1.EndpointPort;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Does the work of the EndpointSlice controller for one node's pods, which have new addresses after a boot. It uses the
 * selectors of Services, because a graceful shutdown removes the pods from the saved slices.
 */
final class LocalEndpoints {
  private LocalEndpoints() {}

  /**
   * Returns slices for the pods, and then the saved slices without this node's former endpoints. A Service with a
   * cluster IP and a ready pod here gets no remote pods, because the same power cut may have changed their addresses
   * too.
   *
   * @param pods the pods that run on this node
   */
  static List<EndpointSlice> slices(String node, List<Service> services, List<EndpointSlice> saved, List<Pod> pods) {
    var slices = new ArrayList<EndpointSlice>();
    var servedHere = new HashSet<ObjectKey>();
    for (var service : services) {
      var own = selected(service, pods).flatMap(pod -> slices(node, service, pod)).toList();
      slices.addAll(own);
      if (!service.spec().clusterIP().equals("None")
          && own.stream().anyMatch(slice -> slice.endpoints().getFirst().conditions().serving().orElse(false))) {
        servedHere.add(ObjectKey.of(service));
      }
    }
    for (var slice : saved) {
      boolean local = servedHere.contains(new ObjectKey(slice.namespace(), slice.label(SliceLabels.SERVICE_NAME)));
      slices.add(slice.shallowCopy().setEndpoints(slice.endpoints().stream().filter(endpoint ->
          !endpoint.targetRef().kind().equals("Pod") || !(local || endpoint.nodeName().orElse("").equals(node)))
          .toList()));
    }
    return slices;
  }

  private static Stream<EndpointSlice> slices(String node, Service service, Pod pod) {
    return pod.status().podIPs().stream().map(address -> slice(node, service, pod, address.ip()))
        .filter(slice -> service.spec().ipFamilies().texts().contains(slice.addressTypeText()));
  }

  private static Stream<Pod> selected(Service service, List<Pod> pods) {
    var spec = service.spec();
    if (spec.selector().isEmpty() || spec.type() == ServiceType.EXTERNAL_NAME) {
      return Stream.empty();
    }
    var selector = LabelSelector.ofLabels(spec.selector());
    return pods.stream()
        .filter(pod -> pod.namespace().equals(service.namespace()) && selector.matches(pod.metadata().labels()));
  }

  private static EndpointSlice slice(String node, Service service, Pod pod, String address) {
    boolean ready = pod.status().isTrue("Ready");
    var endpoint = Endpoint.empty().setAddresses(List.of(address)).setNodeName(node);
    endpoint.editConditions().setReady(ready || service.spec().publishNotReadyAddresses()).setServing(ready);
    endpoint.editTargetRef().setKind("Pod").setNamespace(pod.namespace()).setName(pod.name()).setUid(pod.uid());
    if (pod.spec().subdomain().equals(service.name()) && !pod.spec().hostname().isEmpty()) {
      endpoint.setHostname(pod.spec().hostname());
    }
    var family = IpSyntax.isV6(address) ? "IPv6" : "IPv4";
    var slice = EndpointSlice.create().setAddressTypeText(family).setEndpoints(List.of(endpoint));
    // The name of a real slice has no capital letters.
    slice.editMetadata().setNamespace(service.namespace()).setName(service.name() + "-" + family + "-" + pod.uid())
        .setLabels(Map.of(SliceLabels.SERVICE_NAME, service.name()));
    for (var port : service.spec().ports()) {
      TargetPort.of(port, pod).ifPresent(number -> slice.editPorts()
          .add(EndpointPort.empty().setName(port.name()).setPort(number).setProtocolText(port.protocolText())));
    }
    return slice;
  }
}
