package dev.keelson.orchestrator.registry;

import dev.keelson.orchestrator.bootstrap.ServerRegistry;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.PageQuery;
import dev.keelson.orchestrator.storage.PageResult.Page;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Registers the running API servers as leased keys, under the same prefix as kube-apiserver. Thread-safe. */
public final class StoredServerRegistry implements ServerRegistry {
  private static final String PREFIX = StoredObjects.ROOT + "masterleases/";
  private static final int SERVERS_MAX = 100;

  private final ObjectStore store;

  /** The addresses that this process wrote. A key left by an earlier process may have a lease with another TTL. */
  private final Set<String> written = ConcurrentHashMap.newKeySet();

  public StoredServerRegistry(ObjectStore store) {
    this.store = store;
  }

  @Override
  public void announce(String address, Duration ttl) {
    var key = PREFIX + address;
    // A write costs every member three fsyncs: the new lease, the key, and the expiry of the old lease.
    if (written.contains(address) && store.renew(key)) {
      return;
    }
    var value = address.getBytes(StandardCharsets.UTF_8);
    var existing = store.get(key).object();
    if (existing.isEmpty()) {
      store.create(key, value, ttl.toSeconds());
    } else {
      store.replace(key, value, existing.get().revision(), ttl.toSeconds());
    }
    written.add(address);
  }

  @Override
  public void withdraw(String address) {
    store.get(PREFIX + address).object().ifPresent(existing -> store.delete(existing.key(), existing.revision()));
  }

  @Override
  public Set<String> liveAddresses() {
    return store.page(PageQuery.first(PREFIX, SERVERS_MAX)) instanceof Page page
        ? page.objects().stream().map(stored -> stored.key().substring(PREFIX.length())).collect(Collectors.toSet())
        : Set.of();
  }
}
