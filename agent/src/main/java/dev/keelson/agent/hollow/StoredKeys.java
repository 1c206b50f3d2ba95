package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.environment.Source;
import dev.keelson.orchestrator.object.ObjectKey;
import java.util.Optional;
import java.util.Set;

/** Tells which ConfigMaps and Secrets exist, and their keys. Never blocks. */
@FunctionalInterface
interface StoredKeys {
  /** Empty when there is no such object. */
  Optional<Set<String>> of(Source source, ObjectKey key);
}
