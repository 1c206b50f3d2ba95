package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet.Entry;
import dev.keelson.orchestrator.apply.fieldpath.PathElement;
import dev.keelson.orchestrator.apply.typed.Extraction;
import dev.keelson.orchestrator.apply.typed.FieldType;
import dev.keelson.orchestrator.apply.typed.Removal;
import dev.keelson.orchestrator.schema.StructShape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes fields that an applier no longer specifies, unless another manager has them or the applier never managed them
 * (structured-merge-diff's prune).
 */
final class Pruning {
  private final Version own;
  private final Writer writer;

  /**
   * The merged object in one version.
   *
   * @param merged before anything is removed
   */
  private record Version(String apiVersion, StructShape shape, ObjectNode merged) {
    FieldSet fieldsOf(ObjectNode object) {
      return named(Extraction.of(object, shape));
    }

    FieldSet named(FieldSet set) {
      return Pruning.named(set, FieldType.of(shape));
    }

    ObjectNode without(FieldSet fields) {
      return Removal.of(merged, fields, shape);
    }
  }

  Pruning(ObjectNode merged, StructShape shape, Writer writer) {
    this.own = new Version(writer.apiVersion(), shape, merged);
    this.writer = writer;
  }

  /**
   * The object without removed fields. All that the applier had is removed in the version that it had used. Then the
   * fields of today's managers are put back, each in its own version.
   *
   * @param last what the applier owned before
   * @param managers with the applier's new set
   */
  ObjectNode without(ManagerFields last, FieldManagers managers) {
    if (last.fields().isEmpty()) {
      return own.merged();
    }
    var former = version(last.apiVersion());
    var before = former.named(last.fields());
    var present = former.fieldsOf(former.merged());
    var kept = former.without(before);
    var current = former;
    for (var owned : ownedByVersion(managers, former).entrySet()) {
      boolean isFormer = owned.getKey().equals(former.apiVersion());
      var next = isFormer ? former : version(owned.getKey());
      var wanted = next.fieldsOf(convert(kept, current, next)).union(next.named(owned.getValue()));
      kept = next.without((isFormer ? present : next.fieldsOf(next.merged())).difference(wanted));
      current = next;
    }
    var dangling = present.difference(former.fieldsOf(convert(kept, current, former))).intersection(before);
    return dangling.isEmpty() ? own.merged() : convert(former.without(dangling), former, own);
  }

  /** Begins with the given version, as Kubernetes does. */
  private Map<String, FieldSet> ownedByVersion(FieldManagers managers, Version first) {
    var owned = new LinkedHashMap<>(Map.of(first.apiVersion(), FieldSet.EMPTY));
    for (var claim : managers.claims().values()) {
      boolean isOther = writer.conversion().shape(claim.apiVersion()).isPresent();
      owned.merge(isOther ? claim.apiVersion() : own.apiVersion(), claim.fields(), FieldSet::union);
    }
    return owned;
  }

  private Version version(String apiVersion) {
    return writer.conversion().shape(apiVersion)
        .map(shape -> new Version(apiVersion, shape, convert(own.merged(), apiVersion))).orElse(own);
  }

  private ObjectNode convert(ObjectNode object, Version from, Version to) {
    return from.apiVersion().equals(to.apiVersion()) ? object : convert(object, to.apiVersion());
  }

  private ObjectNode convert(ObjectNode object, String apiVersion) {
    return writer.conversion().convert(List.of(object), apiVersion).getFirst();
  }

  /** Adds a member for each field that has members below it: a struct is removed when all its fields are removed. */
  private static FieldSet named(FieldSet set, FieldType type) {
    var entries = new ArrayList<Entry>(set.entries().size());
    for (var entry : set.entries()) {
      var named = entry.element() instanceof PathElement.Name(var name)
          ? entry.with(entry.member() || type.names(name), named(entry.below(), type.member(name)))
          : entry.with(entry.member(), named(entry.below(), type.item()));
      entries.add(named);
    }
    return FieldSet.of(entries);
  }
}
