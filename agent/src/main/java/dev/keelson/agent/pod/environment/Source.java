package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.client.ObjectKey;
import java.util.Optional;
import java.util.SortedMap;

/** Provides the ConfigMaps, Secrets and services for variables and files. */
public enum Source {
  CONFIG_MAP("configMap", "ConfigMap", "configmap"),
  SECRET("secret", "Secret", "secret");

  private final String field;
  private final String kind;
  private final String noun;

  Source(String field, String kind, String noun) {
    this.field = field;
    this.kind = kind;
    this.noun = noun;
  }

  /** As fields of a pod begin that refer to one. */
  public String field() {
    return field;
  }

  String kind() {
    return kind;
  }

  /** What one of them holds. Empty when it is not there and need not be. */
  public Optional<SortedMap<String, byte[]>> contents(ReferencedObjects objects, ObjectKey key, boolean optional)
      throws ConfigFailure, InterruptedException {
    var contents = switch (this) {
      case CONFIG_MAP -> objects.configMap(key.namespace(), key.name());
      case SECRET -> objects.secret(key.namespace(), key.name());
    };
    if (contents.isEmpty() && !optional) {
      throw new ConfigFailure(noun + " \"" + key.name() + "\" not found");
    }
    return contents;
  }
}
