package dev.keelson.orchestrator.allocate;

import dev.keelson.base.Uuids;
import dev.keelson.orchestrator.object.ServiceCidrs;
import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.types.networking.v1.IPAddress;
import dev.keelson.orchestrator.value.IpSyntax;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Allocates cluster addresses: an IPAddress object (networking.k8s.io/v1) for each, named after the address. Creating
 * the object allocates the address, so two servers never allocate the same one. Thread-safe.
 */
final class ClusterAddresses {
  static final String KEY_PREFIX = "ipaddresses/";

  private final AllocationStore ledger;
  private final ServiceRanges ranges;
  private final RandomGenerator random;
  private final InstantSource clock;
  /** The last range used for each family. It is tried first, so that a full range does not slow every request. */
  private final Map<IPFamily, AddressRange> lastUsed = new ConcurrentHashMap<>();

  ClusterAddresses(AllocationStore ledger, ServiceRanges ranges, RandomGenerator random, InstantSource clock) {
    this.ledger = ledger;
    this.ranges = ranges;
    this.random = random;
    this.clock = clock;
  }

  /** Returns the name of the IPAddress object, which is the canonical form of the address. */
  static String name(String address) {
    return IpSyntax.parse(address).map(IpSyntax::text).orElse(address);
  }

  void allocate(IPFamily family, String address, ServiceName service, Mode mode) throws AllocationException {
    if (!ranges.isFirst(address) && !isInRange(family, address, false) && !isInRange(family, address, true)) {
      throw new AllocationException(ranges.hasServiceCidrs() && mode != Mode.DRY_RUN
          ? "the provided network does not match the current range"
          : "the provided IP (%s) is not in the valid range. The range of valid IPs is %s".formatted(address,
              ready(family, true).stream().map(range -> range.network().toString()).collect(Collectors.joining(","))));
    }
    boolean free = mode == Mode.TAKE ? create(address, service) : ledger.read(KEY_PREFIX + name(address)).isEmpty();
    if (!free) {
      throw new AllocationException("provided IP is already allocated");
    }
  }

  /** Callers retry with {@code fresh}: the cache may lack a ServiceCIDR from the same manifest as the Service. */
  private boolean isInRange(IPFamily family, String address, boolean fresh) {
    return ranges.ready(family, fresh).stream().anyMatch(range -> range.network().hasHost(address));
  }

  private List<AddressRange> ready(IPFamily family, boolean fresh) throws AllocationException {
    var ready = ranges.ready(family, fresh);
    if (ready.isEmpty()) {
      throw new AllocationException("no ServiceCIDR with an " + family + " range is ready; create one");
    }
    return ready;
  }

  /** Allocates any free address; a dry run gets an invalid one, as from kube-apiserver. */
  String allocateAny(IPFamily family, ServiceName service, Mode mode) throws AllocationException {
    if (mode != Mode.TAKE) {
      return ready(family, true).getFirst().network().base().toString();
    }
    var guessed = tryRandom(family, service);
    if (guessed.isPresent()) {
      return guessed.get();
    }
    var ready = ready(family, true);
    var taken = records().stream().map(IPAddress::name).collect(Collectors.toSet());
    for (boolean upperBand : List.of(true, false)) {
      for (var range : ready) {
        var found = search(range, upperBand, taken, service);
        if (found.isPresent()) {
          return found.get();
        }
      }
    }
    throw new AllocationException("range is full");
  }

  private Optional<String> tryRandom(IPFamily family, ServiceName service) {
    var last = lastUsed.get(family);
    var order = Comparator.comparing((AddressRange range) -> !range.equals(last));
    for (var range : ranges.ready(family, false).stream().sorted(order).toList()) {
      for (int guess = 0; guess < Limits.RANDOM_TRIES_MAX; guess++) {
        var address = range.at(random.nextInt(range.lowerBand(), range.size()));
        if (create(address, service)) {
          lastUsed.put(family, range);
          return Optional.of(address);
        }
      }
    }
    return Optional.empty();
  }

  /** Releases the address if it belongs to the given service. */
  void release(String address, ServiceName service) {
    ledger.read(KEY_PREFIX + name(address)).map(IPAddress::of)
        .filter(taken -> ServiceName.parent(taken).equals(service))
        .ifPresent(taken -> ledger.delete(KEY_PREFIX + name(address), taken.metadata().resourceVersion()));
  }

  List<IPAddress> records() {
    return IPAddress.TYPE.views(ledger.list(KEY_PREFIX));
  }

  /** Deletes an IPAddress; returns false if it has changed since it was read. */
  boolean drop(IPAddress record) {
    return ledger.delete(KEY_PREFIX + record.name(), record.metadata().resourceVersion());
  }

  /** Returns false if another service has the address. */
  boolean create(String address, ServiceName service) {
    return ledger.create(KEY_PREFIX + name(address), record(name(address), service).tree());
  }

  private Optional<String> search(AddressRange range, boolean upperBand, Set<String> taken, ServiceName service) {
    int from = upperBand ? range.lowerBand() : 0;
    int count = (upperBand ? range.size() : range.lowerBand()) - from;
    int start = count == 0 ? 0 : random.nextInt(count);
    for (int step = 0; step < count; step++) {
      var address = range.at(from + (start + step) % count);
      if (!taken.contains(address) && create(address, service)) {
        return Optional.of(address);
      }
    }
    return Optional.empty();
  }

  private IPAddress record(String address, ServiceName service) {
    var record = IPAddress.empty().setKind(IPAddress.TYPE.kind()).setApiVersion(IPAddress.TYPE.apiVersion());
    var labels = record.editMetadata().setName(address).setUid(Uuids.random(random))
        .setCreationTimestamp(clock.instant()).editLabels();
    labels.put("ipaddress.kubernetes.io/ip-family", IpSyntax.isV6(address) ? "IPv6" : "IPv4");
    labels.put(ServiceCidrs.MANAGED_BY, ServiceCidrs.ALLOCATOR);
    record.editSpec().editParentRef().setResource("services").setNamespace(service.namespace()).setName(service.name());
    return record;
  }
}
