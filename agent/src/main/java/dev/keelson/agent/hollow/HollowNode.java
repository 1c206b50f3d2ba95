package dev.keelson.agent.hollow;

import dev.keelson.agent.admission.ResizeChecks;
import dev.keelson.agent.node.NodeInfo;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The state of a simulated node: its pods, their addresses, and images. Only the pod loop calls it. */
final class HollowNode {
  private final NodeInfo info;
  private final EventRecorder events;
  private final Set<String> images = new HashSet<>();
  private final Set<HollowPod> pods = new HashSet<>();

  /** As much of the Node object as admission reads. */
  private final Node object = Node.empty();

  private String podCidr;
  private AddressPool addresses;

  /** @param fallbackCidr the pod network to use until the node has a podCIDR */
  HollowNode(NodeInfo info, String fallbackCidr, EventRecorder events) {
    this.info = info;
    this.events = events;
    object.editStatus().editAllocatable().texts().putAll(info.capacity());
    this.podCidr = fallbackCidr;
    this.addresses = AddressPool.of(fallbackCidr).orElseThrow();
  }

  String name() {
    return info.name();
  }

  EventRecorder events() {
    return events;
  }

  String address() {
    return info.addresses().getFirst();
  }

  /** Switches to the podCIDR that the cluster has assigned. Existing pods keep their addresses. */
  void setPodCidr(String cidr) {
    if (!cidr.equals(podCidr)) {
      AddressPool.of(cidr).ifPresent(pool -> {
        podCidr = cidr;
        addresses = pool;
      });
    }
  }

  void add(HollowPod pod) {
    pods.add(pod);
  }

  void remove(HollowPod pod) {
    pods.remove(pod);
  }

  Optional<PendingResize> admitResize(HollowPod pod, Pod resized) {
    var others = pods.stream().filter(other -> !other.equals(pod) && !other.run().hasEnded()).map(HollowPod::pod);
    return ResizeChecks.refusal(object, others.toList(), pod.pod(), resized);
  }

  Optional<String> takeAddress() {
    return addresses.allocate();
  }

  void markAddress(String address) {
    addresses.markUsed(address);
  }

  void releaseAddress(String address) {
    addresses.release(address);
  }

  boolean hasImage(String image) {
    return images.contains(image);
  }

  void addImage(String image) {
    images.add(image);
  }
}
