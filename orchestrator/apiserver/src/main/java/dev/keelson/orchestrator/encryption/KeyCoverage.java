package dev.keelson.orchestrator.encryption;

import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.PageQuery;
import dev.keelson.orchestrator.storage.PageResult;
import dev.keelson.orchestrator.storage.StoreScan;
import dev.keelson.orchestrator.storage.Stored;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out whether a configuration has the keys that the store's objects need. It reads all Secrets, and a few objects
 * of each other built-in resource, so that a large cluster starts as fast as a small one.
 */
final class KeyCoverage {
  private static final int SAMPLE_ROWS = 5;

  private final Providers providers;
  /** The keys that have decrypted a value. They never count as wrong, so a damaged value cannot stop the server. */
  private final Set<Prefix> working = new HashSet<>();
  private final Map<Prefix, String> failed = new LinkedHashMap<>();

  private KeyCoverage(Providers providers) {
    this.providers = providers;
  }

  /** Returns the error message for the first missing key. Store errors are thrown. */
  static Optional<String> missing(ObjectStore store, Providers providers) {
    for (var resource : providers.resources().builtIn()) {
      var coverage = new KeyCoverage(providers);
      var prefix = StoredObjects.prefix(resource);
      if (resource.qualified().equals("secrets")) {
        StoreScan.forEach(store, prefix, stored -> coverage.add(resource.qualified(), stored));
      } else if (store.page(PageQuery.first(prefix, SAMPLE_ROWS)) instanceof PageResult.Page page) {
        page.objects().forEach(stored -> coverage.add(resource.qualified(), stored));
      }
      coverage.failed.keySet().removeAll(coverage.working);
      if (!coverage.failed.isEmpty()) {
        return coverage.failed.values().stream().findFirst();
      }
    }
    return Optional.empty();
  }

  private void add(String resource, Stored stored) {
    var prefix = Prefix.of(stored.value());
    // A plugin that is down may come back, and the health check reports it.
    if (working.contains(prefix) || providers.config().of(resource).stream()
        .anyMatch(spec -> spec instanceof EncryptionConfig.Kms kms && prefix.equals(Prefix.of(kms)))) {
      return;
    }
    if (providers.decrypt(resource, stored).isPresent()) {
      working.add(prefix);
    } else {
      failed.computeIfAbsent(prefix, _ -> providers.explain(resource, stored));
    }
  }
}
