package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.types.core.v1.EndpointAddress;
import dev.keelson.orchestrator.types.core.v1.EndpointPort;
import dev.keelson.orchestrator.types.core.v1.EndpointSubset;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Computes the subsets of a service's Endpoints: ports with the same addresses are in the same subset. */
final class EndpointsPlan {
  /** The limit in Kubernetes since 1.22. Larger services need EndpointSlices. */
  static final int ADDRESSES_MAX = 1_000;

  /** The placeholder port for a headless service without ports. */
  private static final ResolvedPort NO_PORT = new ResolvedPort("", -1, "", "");

  /** The subsets, and whether addresses above the limit were dropped. */
  record Subsets(List<EndpointSubset> items, boolean truncated) {}

  private record Address(String ip, String uid, boolean ready) implements Comparable<Address> {
    @Override
    public int compareTo(Address other) {
      int byIp = ip.compareTo(other.ip);
      int byUid = byIp == 0 ? uid.compareTo(other.uid) : byIp;
      return byUid == 0 ? Boolean.compare(ready, other.ready) : byUid;
    }
  }

  private EndpointsPlan() {}

  static Subsets subsets(Service service, List<Pod> pods) {
    boolean unready = Backends.publishesUnready(service);
    var family = Family.of(service).getFirst();
    var byPort = new TreeMap<ResolvedPort, NavigableSet<Address>>();
    var entries = new LinkedHashMap<Address, EndpointAddress>();
    for (var pod : pods) {
      var ip = Backends.canBeEndpoint(pod, unready) ? family.address(pod).orElse("") : "";
      if (!ip.isEmpty()) {
        var address = new Address(ip, pod.uid(), unready || Pods.isReady(pod));
        entries.put(address, address(ip, pod, service));
        ports(service, pod).forEach(port -> byPort.computeIfAbsent(port, _ -> new TreeSet<>()).add(address));
      }
    }
    var byAddresses = new LinkedHashMap<NavigableSet<Address>, List<ResolvedPort>>();
    byPort.forEach((port, addresses) -> byAddresses.computeIfAbsent(addresses, _ -> new ArrayList<>()).add(port));
    return new Subsets(limited(byAddresses, entries), count(byAddresses.keySet()) > ADDRESSES_MAX);
  }

  private static List<ResolvedPort> ports(Service service, Pod pod) {
    boolean portless = service.spec().ports().isEmpty() && Backends.isHeadless(service);
    return portless ? List.of(NO_PORT) : ResolvedPort.of(service, pod);
  }

  private static EndpointAddress address(String ip, Pod pod, Service service) {
    var address = EndpointAddress.empty().setHostname(Backends.hostname(pod, service)).setIp(ip).omitEmpty();
    if (!pod.spec().nodeName().isEmpty()) {
      address.setNodeName(pod.spec().nodeName());
    }
    return address.setTargetRef(Backends.reference(pod));
  }

  private static int count(Collection<NavigableSet<Address>> sets) {
    return sets.stream().mapToInt(NavigableSet::size).sum();
  }

  private static List<EndpointSubset> limited(
      Map<NavigableSet<Address>, List<ResolvedPort>> subsets, Map<Address, EndpointAddress> addresses) {
    var items = new ArrayList<EndpointSubset>();
    int ready = subsets.keySet().stream().mapToInt(set -> (int) set.stream().filter(Address::ready).count()).sum();
    // Ready addresses have priority within the limit.
    int allowed = ADDRESSES_MAX;
    int roomForUnready = Math.max(0, ADDRESSES_MAX - ready);
    for (var subset : subsets.entrySet()) {
      var item = EndpointSubset.empty()
          .setAddresses(subset.getKey().stream().filter(Address::ready).limit(allowed)
              .map(addresses::get).map(EndpointAddress::copy).toList())
          .setNotReadyAddresses(subset.getKey().stream().filter(address -> !address.ready()).limit(roomForUnready)
              .map(addresses::get).map(EndpointAddress::copy).toList())
          .omitEmpty();
      allowed -= item.addresses().size();
      roomForUnready -= item.notReadyAddresses().size();
      if (!subset.getValue().contains(NO_PORT)) {
        item.setPorts(subset.getValue().stream().map(EndpointsPlan::port).toList());
      }
      if (item.hasAddresses() || item.hasNotReadyAddresses()) {
        items.add(item);
      }
    }
    return items;
  }

  private static EndpointPort port(ResolvedPort from) {
    var port = EndpointPort.empty().setName(from.name()).setPort(from.number()).setProtocolText(from.protocol());
    return (from.appProtocol().isEmpty() ? port : port.setAppProtocol(from.appProtocol())).omitEmpty();
  }
}
