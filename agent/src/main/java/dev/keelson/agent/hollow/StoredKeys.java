package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.environment.Source;
import dev.keelson.orchestrator.object.ObjectKey;
import java.util.Optional;
import java.util.Set;

/** Looks up the keys of ConfigMaps and Secrets. Never blocks. */
@FunctionalInterface
interface StoredKeys {
  /** Returns empty if there is no such object. */
  Optional<Set<String>> of(Source source, ObjectKey key);
}
