package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.object.ServiceCidrs;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import dev.keelson.orchestrator.types.networking.v1.IPAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allocates addresses and ports for Services. Runs after validation and admission, immediately before a Service is
 * stored; for an update, {@link CarryOver#complete} must have run before validation. Thread-safe.
 */
public final class ServiceAllocator {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceAllocator.class);

  private static final int DNS_ADDRESS = 10;

  private final AddressRange primary;
  private final ClusterAddresses addresses;
  private final IpFamilies families;
  private final NodePorts ports;
  private final Mode dryRunMode;
  private final Function<ServiceSpec, PortPlan> createPlan;

  /**
   * @param portRange such as {@code 30000-32767}
   * @throws IllegalArgumentException if the port range is malformed
   */
  public ServiceAllocator(
      AllocationStore ledger, ServiceRanges ranges, String portRange, RandomGenerator random, InstantSource clock) {
    this.primary = ranges.configured().getFirst();
    this.addresses = new ClusterAddresses(ledger, ranges, random, clock);
    this.families = new IpFamilies(ranges.configured().stream().map(AddressRange::family).toList());
    this.ports = new NodePorts(ledger, PortRange.of(portRange), random);
    // With 1.32 emulated (no ServiceCIDRs), Keelson keeps its earlier behavior for dry runs and shared ports.
    this.dryRunMode = ranges.hasServiceCidrs() ? Mode.DRY_RUN : Mode.CHECK;
    this.createPlan = ranges.hasServiceCidrs() ? PortPlan::create : PortPlan::sharing;
  }

  /** Returns the address of the service {@code kubernetes}. */
  public String firstAddress() {
    return primary.first();
  }

  /** Returns the cluster DNS address: the tenth of the range, as in kubeadm; empty if the range is smaller. */
  public Optional<String> dnsAddress() {
    return primary.size() < DNS_ADDRESS ? Optional.empty() : Optional.of(primary.at(DNS_ADDRESS - 1));
  }

  /**
   * Allocates for a new Service, which must have its name already.
   *
   * @param dryRun whether to allocate nothing and fill in placeholders
   * @throws Refusal if an address or port is not available
   */
  public Allocation create(Service service, boolean dryRun) {
    return create(service, dryRun ? dryRunMode : Mode.TAKE);
  }

  private Allocation create(Service service, Mode mode) {
    var spec = service.editSpec();
    defaultIpFamilies(spec, Optional.empty(), service);
    var taken = needsAddress(spec) ? allocateAddresses(service, spec, List.of(), mode) : List.<String>of();
    return allocatePorts(service, createPlan.apply(spec), new AddressChange(taken, List.of(), mode));
  }

  public Allocation update(Service service, Service stored, boolean dryRun) {
    return update(service, stored, dryRun ? dryRunMode : Mode.TAKE);
  }

  private Allocation update(Service service, Service stored, Mode mode) {
    var spec = service.editSpec();
    var old = stored.spec();
    defaultIpFamilies(spec, Optional.of(old), service);
    var held = needsAddress(old) ? Services.addresses(old) : List.<String>of();
    boolean gains = needsAddress(spec) && !Services.isHeadless(old) && spec.ipFamilies().size() > held.size();
    var taken = gains ? allocateAddresses(service, spec, held, mode) : List.<String>of();
    var kept = Services.wantsAddress(spec) ? Services.addresses(spec) : List.<String>of();
    var freed = held.stream().filter(address -> !kept.contains(address)).toList();
    return allocatePorts(service, PortPlan.update(spec, old), new AddressChange(taken, freed, mode));
  }

  /**
   * Fills in what a Service would get, but allocates nothing. Its address and family fields must be valid.
   *
   * @throws Refusal if an address or port is not available
   */
  public void preview(Service service, Optional<Service> stored, boolean dryRun) {
    var mode = dryRun ? dryRunMode : Mode.CHECK;
    var _ = stored.isPresent() ? update(service, stored.get(), mode) : create(service, mode);
  }

  /** Releases the addresses and ports of a deleted Service. Must be called only once for it. */
  public void release(Service service) {
    var spec = service.spec();
    free(ServiceName.of(service), needsAddress(spec) ? Services.addresses(spec) : List.of(), Services.nodePorts(spec));
  }

  /**
   * Creates a deleted IPAddress again if its Service still has the address. The next {@link Repair} may be minutes
   * away, and another Service could get the address meanwhile.
   *
   * @param services finds a Service by namespace and name
   */
  public void restore(IPAddress deleted, BiFunction<String, String, Optional<Service>> services) {
    var name = ServiceName.parent(deleted);
    var address = deleted.name();
    if (ServiceCidrs.isAllocated(deleted) && services.apply(name.namespace(), name.name()).stream()
        .flatMap(service -> Services.addresses(service.spec()).stream())
        .map(ClusterAddresses::name).anyMatch(address::equals)) {
      var _ = addresses.create(address, name);
    }
  }

  /** Creates a repair, which one server must run periodically. */
  public Repair repair() {
    return new Repair(addresses, ports);
  }

  private static boolean needsAddress(ServiceSpec spec) {
    return Services.wantsAddress(spec) && !Services.isHeadless(spec);
  }

  private void defaultIpFamilies(ServiceSpec spec, Optional<ServiceSpec> old, Service service) {
    var errors = families.applyDefaults(spec, old);
    if (!errors.isEmpty()) {
      throw Refusals.invalid("", "Service", service.name(), errors);
    }
  }

  /** Allocates an address for each family in which the service has none, and returns the new addresses. */
  private List<String> allocateAddresses(Service service, ServiceSpec spec, List<String> held, Mode mode) {
    var name = ServiceName.of(service);
    var desired = Services.addresses(spec);
    var all = new ArrayList<>(held);
    try {
      for (var family : spec.ipFamilies().subList(held.size(), spec.ipFamilies().size())) {
        all.add(all.size() < desired.size()
            ? allocateAddress(family, desired.get(all.size()), name, spec, mode)
            : allocateAnyAddress(family, name, mode));
      }
    } catch (RuntimeException failed) {
      if (mode == Mode.TAKE) {
        free(name, all.subList(held.size(), all.size()), Set.of());
      }
      throw failed;
    }
    spec.setClusterIP(all.getFirst());
    spec.setClusterIPs(all);
    return List.copyOf(all.subList(held.size(), all.size()));
  }

  private String allocateAnyAddress(IPFamily family, ServiceName name, Mode mode) {
    try {
      return addresses.allocateAny(family, name, mode);
    } catch (AllocationException none) {
      throw Refusals.internal("failed to allocate a serviceIP: " + none.text());
    }
  }

  private String allocateAddress(IPFamily family, String address, ServiceName name, ServiceSpec spec, Mode mode) {
    try {
      addresses.allocate(family, address, name, mode);
      return address;
    } catch (AllocationException taken) {
      var why = "failed to allocate IP " + address + ": " + taken.text();
      throw Refusals.invalid("", "Service", name.name(),
          List.of(FieldError.invalid("spec.clusterIPs", spec.clusterIPs().json(), why)));
    }
  }

  private Allocation allocatePorts(Service service, PortPlan plan, AddressChange change) {
    var name = ServiceName.of(service);
    try {
      var taken = ports.allocate(plan.requested(), name.name(), change.mode());
      for (int i = 0; i < taken.size(); i++) {
        plan.requested().get(i).sink().accept(taken.get(i));
      }
      return change.mode() != Mode.TAKE ? new NoAllocation()
          : new PendingAllocation(name, change, Set.copyOf(taken), plan.freed());
    } catch (RuntimeException failed) {
      if (change.mode() == Mode.TAKE) {
        free(name, change.taken(), Set.of());
      }
      throw failed;
    }
  }

  /** A failed release must not fail the completed request, so it is left to the periodic repair. */
  private void free(ServiceName name, List<String> given, Set<Integer> nodePorts) {
    given.forEach(free -> attempt(() -> addresses.release(free, name)));
    attempt(() -> ports.release(nodePorts));
  }

  private static void attempt(Runnable release) {
    try {
      release.run();
    } catch (RuntimeException unknown) {
      LOG.info("Failed to release a Service's cluster IP or node ports; the periodic repair will do it", unknown);
    }
  }

  /**
   * @param taken the newly allocated addresses
   * @param freed the addresses to release once the Service is stored
   */
  private record AddressChange(List<String> taken, List<String> freed, Mode mode) {}

  private final class PendingAllocation implements Allocation {
    private final ServiceName name;
    private final AddressChange change;
    private final Set<Integer> taken;
    private final Set<Integer> freed;

    private PendingAllocation(ServiceName name, AddressChange change, Set<Integer> taken, Set<Integer> freed) {
      this.name = name;
      this.change = change;
      this.taken = taken;
      this.freed = freed;
    }

    @Override
    public void commit() {
      free(name, change.freed(), freed);
    }

    @Override
    public void rollBack() {
      free(name, change.taken(), taken);
    }
  }

  private record NoAllocation() implements Allocation {
    @Override
    public void commit() {}

    @Override
    public void rollBack() {}
  }
}
