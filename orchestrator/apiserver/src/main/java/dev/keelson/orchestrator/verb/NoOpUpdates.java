package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.ManagedFieldsEntry;
import dev.keelson.orchestrator.value.Trees;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Checks whether an update changes anything. */
final class NoOpUpdates {
  private NoOpUpdates() {}

  static boolean isNoOp(StructShape shape, ObjectNode object, ObjectNode old) {
    return same(shape, withoutManagedFields(object), withoutManagedFields(old))
        && sameManagers(ApiObject.of(object).metadata().managedFields(), ApiObject.of(old).metadata().managedFields());
  }

  /**
   * Kubernetes compares the protobuf of built-in kinds, in which an empty list or map equals null. All else counts,
   * including the spelling of a quantity.
   */
  private static boolean same(Shape shape, JsonNode left, JsonNode right) {
    return Trees.isShared(left, right) || switch (shape) {
      case ListShape _, MapShape _ when left.isNull() || right.isNull() -> left.isEmpty() && right.isEmpty();
      case ListShape list when left.isArray() && right.isArray() -> left.size() == right.size()
          && IntStream.range(0, left.size()).allMatch(i -> same(list.items(), left.path(i), right.path(i)));
      case StructShape struct when !struct.isCustom() && left.isObject() && right.isObject() ->
          sameFields(struct, left, right);
      default -> Trees.same(left, right);
    };
  }

  private static boolean sameFields(StructShape struct, JsonNode left, JsonNode right) {
    for (var member : left.properties()) {
      var other = right.get(member.getKey());
      var field = struct.field(member.getKey());
      if (other == null || !(field.isPresent() ? same(field.get().shape(), member.getValue(), other)
          : Trees.same(member.getValue(), other))) {
        return false;
      }
    }
    return left.size() == right.size();
  }

  /**
   * Changes of times alone do not count (apiserver's IgnoreManagedFieldsTimestampsTransformer). Otherwise a controller
   * that repeatedly applies {@code creationTimestamp: null} would trigger itself.
   *
   * <p>Entries are sorted by time, and Kubernetes does write when a new time reorders them. Here a new order counts
   * only if an entry gets its first time, so that two such controllers do not trigger each other.
   */
  private static boolean sameManagers(List<ManagedFieldsEntry> entries, List<ManagedFieldsEntry> oldEntries) {
    var after = withoutTimes(entries);
    var before = withoutTimes(oldEntries);
    return after.equals(before)
        || (Set.copyOf(after).equals(Set.copyOf(before)) && countTimes(entries) == countTimes(oldEntries));
  }

  private static List<ManagedFieldsEntry> withoutTimes(List<ManagedFieldsEntry> entries) {
    return entries.stream().map(entry -> entry.shallowCopy().removeTime()).toList();
  }

  private static long countTimes(List<ManagedFieldsEntry> entries) {
    return entries.stream().filter(ManagedFieldsEntry::hasTime).count();
  }

  /** Copies shallowly, because this runs for every update and objects can be large. */
  private static ObjectNode withoutManagedFields(ObjectNode object) {
    var rest = Metadata.shallowCopy(object);
    ApiObject.of(rest).metadata().removeManagedFields();
    return rest;
  }
}
