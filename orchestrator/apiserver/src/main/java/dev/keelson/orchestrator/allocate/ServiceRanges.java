package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.object.ServiceCidrs;
import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.types.networking.v1.ServiceCIDR;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The ranges of cluster IPs, from {@code --service-cluster-ip-range} and from ServiceCIDRs. Thread-safe. */
public final class ServiceRanges {
  /** One per IP family, the primary family first. */
  private final List<AddressRange> configured;
  private final Optional<Function<Boolean, List<ServiceCIDR>>> serviceCidrs;

  private ServiceRanges(List<AddressRange> configured, Optional<Function<Boolean, List<ServiceCIDR>>> serviceCidrs) {
    this.configured = configured;
    this.serviceCidrs = serviceCidrs;
  }

  /**
   * Uses only the ranges of the flag, as in Kubernetes 1.32.
   *
   * @param flag such as {@code 10.96.0.0/12}, or one of each family: {@code 10.96.0.0/12,fd00:96::/112}
   * @throws IllegalArgumentException if a range is malformed
   */
  public static ServiceRanges of(String flag) {
    var ranges = Stream.of(flag.split(",", -1)).map(text -> AddressRange.of(text.strip())).toList();
    var families = EnumSet.noneOf(IPFamily.class);
    for (var range : ranges) {
      if (!families.add(range.family())) {
        throw new IllegalArgumentException("service IP ranges \"" + flag + "\" may contain only one range for "
            + range.family());
      }
    }
    return new ServiceRanges(ranges, Optional.empty());
  }

  /**
   * Adds the ranges of ServiceCIDRs.
   *
   * @param cached lists the ServiceCIDRs from the cache
   * @param current lists the ServiceCIDRs from the store
   */
  public ServiceRanges withServiceCidrs(Supplier<List<ServiceCIDR>> cached, Supplier<List<ServiceCIDR>> current) {
    return new ServiceRanges(configured, Optional.of(fresh -> fresh ? current.get() : cached.get()));
  }

  public boolean hasServiceCidrs() {
    return serviceCidrs.isPresent();
  }

  /** Returns the ranges of the flag, in canonical form. */
  public List<String> configuredCidrs() {
    return configured.stream().map(range -> range.network().toString()).toList();
  }

  /** Whether this is the address of the Service {@code kubernetes}, which pods need even if no ServiceCIDR is ready. */
  boolean isFirst(String address) {
    return configured.getFirst().first().equals(address);
  }

  List<AddressRange> configured() {
    return configured;
  }

  /**
   * Returns the ranges of a family that new Services may use, the flag's range first. The default ServiceCIDR's
   * ranges are read from the flag, so that a server works before that object is created or updated.
   */
  List<AddressRange> ready(IPFamily family, boolean fresh) {
    var ranges = new ArrayList<>(configured);
    var added = new ArrayList<AddressRange>();
    for (var object : serviceCidrs.map(all -> all.apply(fresh)).orElse(List.of())) {
      boolean isDefault = object.name().equals(ServiceCidrs.DEFAULT);
      boolean isReady = ServiceCidrs.isReady(object);
      if (isDefault && !isReady) {
        ranges.clear();
      } else if (!isDefault && isReady) {
        ServiceCidrs.networks(object).forEach(network -> added.add(new AddressRange(network)));
      }
    }
    ranges.addAll(added);
    return ranges.stream().filter(range -> range.family() == family && range.size() > 0).distinct().toList();
  }
}
