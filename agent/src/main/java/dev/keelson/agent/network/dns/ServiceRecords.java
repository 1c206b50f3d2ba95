package dev.keelson.agent.network.dns;

import dev.keelson.orchestrator.object.ObjectKey;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Future;

/** Indexes services by name, and names by address. The thread "dns records" writes; any thread may read. */
final class ServiceRecords {
  private final Map<String, Map<String, ServiceNames>> services = new ConcurrentHashMap<>();
  private final Map<InetAddress, Set<String>> namesByAddress = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> complete = new CompletableFuture<>();

  /** Completed by the writer when it has put all services that existed at its start; fails if the feed ends first. */
  CompletableFuture<Void> complete() {
    return complete;
  }

  boolean isComplete() {
    return complete.state() == Future.State.SUCCESS;
  }

  void put(ObjectKey key, ServiceNames names) {
    // In one step, because a concurrent query must not find the name missing.
    Optional.ofNullable(services.computeIfAbsent(key.namespace(), _ -> new ConcurrentHashMap<>())
        .put(key.name(), names)).ifPresent(old -> forget(key, old));
    names.addresses().forEach(address -> addName(address, key.name() + "." + key.namespace()));
    if (names.isHeadless()) {
      names.hosts().forEach(host -> addName(host.address(), host.name() + "." + key.name() + "." + key.namespace()));
    }
  }

  void remove(ObjectKey key) {
    find(key.namespace(), key.name()).ifPresent(old -> forget(key, old));
    services.computeIfPresent(key.namespace(), (_, names) -> {
      names.remove(key.name());
      return names.isEmpty() ? null : names;
    });
  }

  private void forget(ObjectKey key, ServiceNames old) {
    var suffix = key.name() + "." + key.namespace();
    old.addresses().forEach(address -> removeName(address, suffix));
    old.hosts().forEach(host -> removeName(host.address(), host.name() + "." + suffix));
  }

  private void addName(InetAddress address, String name) {
    namesByAddress.computeIfAbsent(address, _ -> new ConcurrentSkipListSet<>()).add(name);
  }

  private void removeName(InetAddress address, String name) {
    namesByAddress.computeIfPresent(address, (_, names) -> {
      names.remove(name);
      return names.isEmpty() ? null : names;
    });
  }

  Optional<ServiceNames> find(String namespace, String service) {
    return Optional.ofNullable(services.getOrDefault(namespace, Map.of()).get(service));
  }

  /** Namespaces without services have no names. */
  boolean hasNamespace(String namespace) {
    return services.containsKey(namespace);
  }

  /** Returns an address's names, relative to the domain of services; none if it is unknown. */
  Set<String> namesOf(InetAddress address) {
    return namesByAddress.getOrDefault(address, Set.of());
  }
}
