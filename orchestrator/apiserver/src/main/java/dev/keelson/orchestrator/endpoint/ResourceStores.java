package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.cache.WatchCache;
import dev.keelson.orchestrator.cache.entry.EntryDecoder;
import dev.keelson.orchestrator.custom.Converter;
import dev.keelson.orchestrator.endpoint.ResourceCatalog.Snapshot;
import dev.keelson.orchestrator.endpoint.served.CachedObjects;
import dev.keelson.orchestrator.endpoint.served.CustomCacheEncoder;
import dev.keelson.orchestrator.endpoint.served.CustomObjects;
import dev.keelson.orchestrator.endpoint.served.Selections;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.endpoint.served.VersionedObjects;
import dev.keelson.orchestrator.endpoint.served.Versions;
import dev.keelson.orchestrator.registry.ChangeLog;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the storage and the cache for each resource of a registry.
 *
 * @param converter converts custom resources; empty while there are none
 */
record ResourceStores(ObjectStore store, ChangeLog log, InstantSource clock, Optional<Converter> converter) {
  /** Builds the snapshot for a registry. Unchanged resources keep their storage and cache. */
  Snapshot of(Registry registry, Map<Resource, ServedVersion> before) {
    var served = new HashMap<Resource, ServedVersion>();
    registry.stored().forEach(stored -> served.put(stored, reusable(before, stored, stored)
        .orElseGet(() -> served(stored, stored))));
    registry.all().filter(resource -> !served.containsKey(resource)).toList().forEach(resource -> {
      var stored = registry.stored(resource);
      served.put(resource, reusable(before, resource, stored).orElseGet(() -> {
        var owner = served.get(stored);
        return owner == null
            ? served(resource, stored)
            : otherVersion(resource, owner);
      }));
    });
    return new Snapshot(registry, served);
  }

  /** Serves another version of a stored resource from the same storage and cache. */
  private ServedVersion otherVersion(Resource resource, ServedVersion owner) {
    return served(resource, owner.stored(),
        owner.objects() instanceof VersionedObjects custom ? custom.stored() : owner.objects(), owner.cache());
  }

  private static Optional<ServedVersion> reusable(Map<Resource, ServedVersion> before, Resource resource,
      Resource stored) {
    return Optional.ofNullable(before.get(resource)).filter(existing -> existing.stored().equals(stored));
  }

  private ServedVersion served(Resource resource, Resource stored) {
    var cache = cache(stored);
    return served(resource, stored, objects(stored, cache), cache);
  }

  private ServedVersion served(Resource resource, Resource stored, ObjectRegistry objects, WatchCache cache) {
    if (!(objects instanceof CustomObjects custom)) {
      return new ServedVersion(resource, stored, Versions.builtIn(resource, stored), objects, cache);
    }
    var versions = Versions.custom(resource, stored, converter.orElseThrow());
    return new ServedVersion(resource, stored, versions, new VersionedObjects(custom, versions), cache);
  }

  /** Custom resources bypass the cache here, because it holds them with defaults, not as they are stored. */
  private ObjectRegistry objects(Resource stored, WatchCache cache) {
    var objects = new StoredObjects(store, stored, log);
    return stored.isCustom()
        ? new CustomObjects(objects, stored)
        : new CachedObjects(objects, stored, cache);
  }

  private WatchCache cache(Resource stored) {
    var fields = Selections.fields(stored);
    var prefix = StoredObjects.prefix(stored);
    return stored.custom()
        .map(custom -> new EntryDecoder(fields, new CustomCacheEncoder(stored, custom)))
        .map(decoder -> WatchCache.withSchemaDefaults(store, prefix, decoder, clock))
        .orElseGet(() -> new WatchCache(store, prefix, new EntryDecoder(fields), clock));
  }
}
