package dev.keelson.orchestrator.schema;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All built-in types. They are named as in the table ({@code core/v1}, {@code rbac/v1}); {@link #kind} finds them by
 * API group and version. Immutable and shared.
 */
public final class Schema {
  private final Map<TypeName, StructShape> types;
  private final Map<String, Kind> kinds;

  private Schema(Map<TypeName, StructShape> types, Map<String, Kind> kinds) {
    this.types = types;
    this.kinds = kinds;
  }

  /** Returns the table's bytes, which identify the version of everything derived from it. */
  public byte[] table() {
    return SchemaRows.bytes();
  }

  /** Returns the built-in schema. The first call reads it, which takes tens of milliseconds. */
  public static Schema load() {
    return Holder.SCHEMA;
  }

  private static Schema read() {
    var table = SchemaRows.read();
    var types = new ShapeBuilder(table).build();
    return new Schema(types, Kind.byName(table, types));
  }

  private static final class Holder {
    private static final Schema SCHEMA = read();
  }

  /**
   * Finds a struct by the table's names.
   *
   * @param groupVersion the table's name, such as {@code core/v1}
   * @param type Go's name: {@code PodSpec}
   */
  public Optional<StructShape> type(String groupVersion, String type) {
    return Optional.ofNullable(types.get(new TypeName(groupVersion, type)));
  }

  /**
   * Finds a kind by the names that clients use. Options and Status are known in every group and version.
   *
   * @param apiVersion as in objects: {@code v1}, {@code rbac.authorization.k8s.io/v1}
   */
  public Optional<Kind> kind(String apiVersion, String kind) {
    var own = Optional.ofNullable(kinds.get(apiVersion + "/" + kind));
    return own.isPresent() ? own : Optional.ofNullable(kinds.get(Kind.META + "/" + kind));
  }

  /** Returns all kinds, including lists and options, in the table's order. */
  public List<Kind> kinds() {
    return List.copyOf(kinds.values());
  }

  /** Every struct, in the table's order. */
  public List<StructShape> types() {
    return List.copyOf(types.values());
  }
}
