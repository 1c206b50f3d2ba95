package dev.keelson.agent.network.dns;

import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Detects whether pods such as CoreDNS serve DNS: a service with endpoints has the DNS address. Thread-safe. */
public final class ExternalDnsCheck implements BooleanSupplier {
  private final ServiceCache services;
  private final Set<ObjectKey> owners = ConcurrentHashMap.newKeySet();

  /** Follows the services until they are closed. */
  public ExternalDnsCheck(ServiceCache services, InetAddress address) {
    this.services = services;
    var text = IpSyntax.text(address);
    var _ = services.listen(key -> {
      if (services.service(key).filter(service -> service.spec().clusterIPs().contains(text)).isPresent()) {
        owners.add(key);
      } else {
        owners.remove(key);
      }
    });
  }

  @Override
  public boolean getAsBoolean() {
    return owners.stream().flatMap(key -> services.slices(key).stream())
        .anyMatch(slice -> !slice.endpoints().isEmpty());
  }
}
