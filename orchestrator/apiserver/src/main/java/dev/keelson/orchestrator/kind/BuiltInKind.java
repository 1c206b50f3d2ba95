package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.convert.Conversion;
import dev.keelson.orchestrator.defaults.Defaults;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.selector.SelectableFields;
import dev.keelson.orchestrator.table.TableConverter;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Everything that is specific to a built-in kind, except its fields (kube-schema.tsv) and its paths (resources.tsv).
 * {@link KindCatalog} has one for each.
 *
 * @param group empty for the core group
 * @param defaults the defaults of the storage version
 * @param others the versions that are served but not stored
 */
public record BuiltInKind(
    String group,
    String kind,
    Defaults defaults,
    KindRules<?> rules,
    SelectableFields fields,
    TableConverter table,
    Strategy<?> strategy,
    List<OtherVersion> others) {
  static final Consumer<ApiObject> NO_DEFAULTS = _ -> {};

  /** A version that is served but not stored. */
  record OtherVersion(GroupVersion version, Conversion conversion, Defaults defaults) {}

  /** Describes a kind in its storage version; {@link #version} adds further versions. */
  static <T extends ApiObject> BuiltInKind kind(
      ObjectType<T> type, Consumer<? super T> defaults, KindRules<?> rules, SelectableFields fields,
      TableConverter table, Strategy<? super T> strategy) {
    return new BuiltInKind(
        type.group(), type.kind(), Defaults.of(type, defaults::accept), rules, fields, table, strategy, List.of());
  }

  /** Describes a kind without defaults, validation or strategy of its own. */
  static BuiltInKind plain(String group, String kind) {
    return new BuiltInKind(group, kind, Defaults.NONE, KindRules.NONE, SelectableFields.NAMES, TableConverter.PLAIN,
        Strategy.PLAIN, List.of());
  }

  /** Defaults the status to an empty one. Versions that are added afterwards inherit that. */
  BuiltInKind withStatus() {
    return new BuiltInKind(group, kind, Defaults.withStatus(defaults), rules, fields, table, strategy, others);
  }

  BuiltInKind version(String version, Conversion conversion) {
    return version(version, conversion, defaults);
  }

  BuiltInKind version(String version, Conversion conversion, Defaults itsDefaults) {
    var all = Stream.concat(others.stream(),
        Stream.of(new OtherVersion(GroupVersion.of(version), conversion, itsDefaults))).toList();
    return new BuiltInKind(group, kind, defaults, rules, fields, table, strategy, all);
  }

  /** Looks up a kind. An unknown kind gets no special behaviour. */
  public static BuiltInKind of(String group, String kind) {
    return KindCatalog.find(group, kind).orElseGet(() -> plain(group, kind));
  }

  public static BuiltInKind of(Resource resource) {
    return of(resource.group(), resource.kind());
  }

  public void applyDefaults(String version, ObjectNode object) {
    for (var other : others) {
      if (other.version.equals(new GroupVersion(group, version))) {
        other.defaults.apply(object);
        return;
      }
    }
    defaults.apply(object);
  }

  /** Converts an object to the storage version. May modify the argument. */
  public static ObjectNode toStored(Resource from, Resource stored, ObjectNode object) {
    return from.equals(stored)
        ? object
        : conversion(from, stored).toStored().apply(object).put("apiVersion", stored.version().toString());
  }

  /** Converts a stored object to another version. May modify the argument. */
  public static ObjectNode fromStored(Resource to, Resource stored, ObjectNode object) {
    return to.equals(stored)
        ? object
        : conversion(to, stored).fromStored().apply(object).put("apiVersion", to.version().toString());
  }

  private static Conversion conversion(Resource resource, Resource stored) {
    return of(stored).others.stream().filter(other -> other.version.equals(resource.version())).findFirst()
        .orElseThrow(() -> new IllegalStateException(stored + " has no version " + resource.version())).conversion;
  }
}
