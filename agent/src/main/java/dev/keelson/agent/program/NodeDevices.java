package dev.keelson.agent.program;

import dev.keelson.agent.admission.AdmissionChecks.Refusal;
import dev.keelson.agent.device.DraClaims;
import dev.keelson.agent.device.plugin.AllocationFailure;
import dev.keelson.agent.device.plugin.Allocations;
import dev.keelson.agent.device.plugin.DeviceAdmission;
import dev.keelson.agent.device.plugin.DevicePlugins;
import dev.keelson.agent.device.plugin.RegistrationService;
import dev.keelson.agent.device.podresources.PodResourcesService;
import dev.keelson.agent.grpc.UnixServer;
import dev.keelson.agent.node.Heartbeats;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.runtime.PodNode;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;

/** Creates and connects the parts of a node that deal with device plugins. */
final class NodeDevices {
  private final String nodeName;
  private final Closer parts;
  private final AgentMetrics metrics;
  private final Allocations allocations;

  NodeDevices(AgentSettings settings, Closer parts, AgentMetrics metrics) throws IOException {
    this.nodeName = settings.name();
    this.parts = parts;
    this.metrics = metrics;
    var directory = settings.data().resolve("devices");
    var plugins = parts.add(new DevicePlugins(directory.resolve("resources"), DevicePlugins.Timeouts.DEFAULT));
    this.allocations = new Allocations(directory.resolve("pods"), plugins, ForwardClock.SYSTEM);
    metrics.add(plugins::families);
    metrics.add(allocations::families);
    parts.add(RegistrationService.start(PluginDirectories.DEFAULT.devicePlugins(), plugins));
  }

  Allocations allocations() {
    return allocations;
  }

  DevicePlugins plugins() {
    return allocations.plugins();
  }

  Optional<Refusal> refusal(Collection<Pod> running, Pod pod) {
    return new DeviceAdmission(allocations).refusal(running, pod)
        .map(message -> new Refusal(AllocationFailure.REJECTED, message));
  }

  /** See {@link DeviceAdmission#withoutPluginResources}. */
  Node remainder(Node node, Pod pod) {
    return new DeviceAdmission(allocations).withoutPluginResources(node, pod);
  }

  /** Reports devices in the statuses of the node and its pods, and in the pod resources API. */
  void report(Heartbeats heartbeats, TypedInformer<Node> nodes, PodNode node, DraClaims claims) {
    plugins().onChange(heartbeats::reportNow);
    plugins().onChange(node::devicesChanged);
    heartbeats.reportNow(); // for the plugins that have registered already
    var _ = nodes.listen((_, after) -> after.filter(object -> object.name().equals(nodeName))
        .ifPresent(allocations::nodeChanged)); // ends with the informer
    var service = new PodResourcesService(node::activePods, allocations, claims);
    metrics.add(service::families);
    parts.add(UnixServer.start(PluginDirectories.DEFAULT.podResources().resolve("kubelet.sock"), service));
  }
}
