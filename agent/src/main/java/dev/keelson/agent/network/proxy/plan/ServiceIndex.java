package dev.keelson.agent.network.proxy.plan;

import dev.keelson.orchestrator.object.ObjectKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A two-way index between services and their addresses or ports. Only the proxy's worker uses it. */
final class ServiceIndex<T> {
  private final Map<ObjectKey, Set<T>> addresses = new HashMap<>();
  private final Map<T, Set<ObjectKey>> services = new HashMap<>();

  /** Sets a service's addresses, and returns those that it has gained or lost. */
  Set<T> put(ObjectKey service, Set<T> now) {
    var before = now.isEmpty() ? addresses.remove(service) : addresses.put(service, now);
    var changed = new HashSet<T>();
    for (var address : before == null ? Set.<T>of() : before) {
      if (!now.contains(address)) {
        changed.add(address);
        services.computeIfPresent(address, (_, known) -> without(known, service));
      }
    }
    for (var address : now) {
      if (services.computeIfAbsent(address, _ -> new HashSet<>()).add(service)) {
        changed.add(address);
      }
    }
    return changed;
  }

  private static @Nullable Set<ObjectKey> without(Set<ObjectKey> services, ObjectKey service) {
    services.remove(service);
    return services.isEmpty() ? null : services;
  }

  /** Returns the services that have the address. */
  Set<ObjectKey> of(T address) {
    return services.getOrDefault(address, Set.of());
  }

  /** Returns the services that have any address. */
  Set<ObjectKey> all() {
    return addresses.keySet();
  }
}
