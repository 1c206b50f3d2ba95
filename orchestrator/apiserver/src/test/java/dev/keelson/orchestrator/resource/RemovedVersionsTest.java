package dev.keelson.orchestrator.resource;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.schema.Schema;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RemovedVersionsTest {
  @Test
  void each_removed_version_says_since_when_and_what_replaces_it() {
    var registry = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);
    var warnings = registry.all().filter(resource -> resource.has(Trait.ALIAS))
        .map(resource -> RemovedVersions.warning(resource, registry.stored(resource))).toList();
    assertTrue(warnings.containsAll(List.of(
        "apps/v1beta2 Deployment is deprecated in v1.9+, unavailable in v1.16+; use apps/v1 Deployment",
        "extensions/v1beta1 Ingress is deprecated in v1.14+, unavailable in v1.22+; use networking.k8s.io/v1 Ingress")),
        warnings::toString);
  }
}
