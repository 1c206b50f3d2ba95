package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.EnvFromSource;
import dev.keelson.orchestrator.types.core.v1.EnvVarSource;
import java.util.Optional;
import java.util.SortedMap;

/** The two kinds of objects from which variables and files take their data. */
public enum Source {
  CONFIG_MAP("ConfigMap", "configmap"),
  SECRET("Secret", "secret");

  private final String kind;
  private final String noun;

  Source(String kind, String noun) {
    this.kind = kind;
    this.noun = noun;
  }

  public String kind() {
    return kind;
  }

  /** The key is empty if all keys are meant. */
  public record Selector(Source source, String name, String key, boolean optional) {}

  /** Empty if the item does not refer to an object of this kind. */
  public Optional<Selector> selectorIn(EnvFromSource item) {
    return switch (this) {
      case CONFIG_MAP -> item.configMapRef().toOptional().map(ref -> selector(ref.name(), "", ref.optional()));
      case SECRET -> item.secretRef().toOptional().map(ref -> selector(ref.name(), "", ref.optional()));
    };
  }

  /** Empty if the value does not come from an object of this kind. */
  public Optional<Selector> selectorIn(EnvVarSource from) {
    return switch (this) {
      case CONFIG_MAP ->
          from.configMapKeyRef().toOptional().map(ref -> selector(ref.name(), ref.key(), ref.optional()));
      case SECRET -> from.secretKeyRef().toOptional().map(ref -> selector(ref.name(), ref.key(), ref.optional()));
    };
  }

  private Selector selector(String name, String key, Optional<Boolean> optional) {
    return new Selector(this, name, key, optional.orElse(false));
  }

  /** Returns the object's data, or empty if the object is optional and missing. */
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
