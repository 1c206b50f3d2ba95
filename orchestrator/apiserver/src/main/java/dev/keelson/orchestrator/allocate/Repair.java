package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.object.ServiceCidrs;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.networking.v1.IPAddress;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Corrects the allocations that do not match the existing Services: at the start, and every few minutes on one server.
 * Only the worker "housekeeping" calls it.
 *
 * <p>It never releases anything that a current request may need. An address is released when it was found without its
 * Service in two rounds with an unchanged object; rounds are further apart than a request may take, so the request that
 * created it has ended. The object of node ports does not record when a port was allocated, so a port must be found
 * unused in several rounds. Clocks of different machines are never compared.
 */
public final class Repair {
  private final ClusterAddresses addresses;
  private final NodePorts ports;

  /** Versions of the address records that the last round found without a service. */
  private Set<String> orphans = Set.of();

  /** How many rounds in a row have found this port without a service. */
  private final Map<Integer, Integer> unusedRounds = new HashMap<>();

  Repair(ClusterAddresses addresses, NodePorts ports) {
    this.addresses = addresses;
    this.ports = ports;
  }

  /**
   * Runs one round. Rounds must be further apart than the longest possible request.
   *
   * @param services lists the current Services from the store
   */
  public Repaired run(Supplier<List<Service>> services) {
    ports.resetIfRangeChanged(() -> nodePorts(services.get()));
    // Read the records before the Services, so that anything allocated from now on is ignored.
    var records = addresses.records();
    var taken = ports.allocated();
    var existing = services.get();
    return new Repaired(
        addMissingAddresses(existing, records), dropLeakedAddresses(existing, records), repairPorts(existing, taken));
  }

  private int addMissingAddresses(List<Service> services, List<IPAddress> records) {
    var known = new HashSet<String>();
    records.forEach(record -> known.add(record.name()));
    int added = 0;
    for (var service : services) {
      for (var address : Services.addresses(service.spec())) {
        // Also outside of all ranges, because a ServiceCIDR may cover the address later.
        boolean missing = IpSyntax.parse(address).isPresent() && !known.contains(ClusterAddresses.name(address));
        added += missing && addresses.create(address, ServiceName.of(service)) ? 1 : 0;
      }
    }
    return added;
  }

  private int dropLeakedAddresses(List<Service> services, List<IPAddress> records) {
    var held = new HashSet<String>();
    services.forEach(service -> Services.addresses(service.spec())
        .forEach(address -> held.add(ServiceName.of(service) + ClusterAddresses.name(address))));
    var found = new HashSet<String>();
    int dropped = 0;
    for (var record : records) {
      if (!ServiceCidrs.isAllocated(record) || held.contains(ServiceName.parent(record) + record.name())) {
        continue;
      }
      var version = record.metadata().resourceVersion();
      found.add(version);
      dropped += orphans.contains(version) && addresses.drop(record) ? 1 : 0;
    }
    orphans = found;
    return dropped;
  }

  private int repairPorts(List<Service> services, PortBitmap taken) {
    var needed = nodePorts(services);
    var missing = needed.stream().filter(port -> ports.range().contains(port) && !taken.has(port)).toList();
    var leaked = leaked(needed, taken);
    ports.repair(missing, leaked);
    return missing.size() + leaked.size();
  }

  private static Set<Integer> nodePorts(List<Service> services) {
    var needed = new HashSet<Integer>();
    services.forEach(service -> needed.addAll(Services.nodePorts(service.spec())));
    return needed;
  }

  private List<Integer> leaked(Set<Integer> needed, PortBitmap taken) {
    var suspects = taken.ports().stream().filter(port -> !needed.contains(port)).toList();
    unusedRounds.keySet().retainAll(suspects);
    suspects.forEach(port -> unusedRounds.merge(port, 1, Integer::sum));
    return suspects.stream().filter(port -> unusedRounds.getOrDefault(port, 0) >= Limits.LEAK_ROUNDS).toList();
  }

  /** The number of corrections in one round. */
  public record Repaired(int addressesAdded, int addressesDropped, int portsChanged) {}
}
