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
  private final Conversion conversion;

  /**
   * The merged object in one version.
   *
   * @param present all its fields
   */
  private record Version(String apiVersion, StructShape shape, ObjectNode merged, FieldSet present) {
    Version(String apiVersion, StructShape shape, ObjectNode merged) {
      this(apiVersion, shape, merged, fieldsOf(merged, shape));
    }

    FieldSet fieldsOf(ObjectNode object) {
      return fieldsOf(object, shape);
    }

    private static FieldSet fieldsOf(ObjectNode object, StructShape shape) {
      return Pruning.withNamedParents(Extraction.of(object, shape), FieldType.of(shape));
    }

    FieldSet withNamedParents(FieldSet set) {
      return Pruning.withNamedParents(set, FieldType.of(shape));
    }

    ObjectNode without(FieldSet fields) {
      return Removal.of(merged, fields, shape);
    }

    ObjectNode only(FieldSet fields) {
      return without(present.difference(fields));
    }
  }

  private Pruning(Version own, Conversion conversion) {
    this.own = own;
    this.conversion = conversion;
  }

  /**
   * Returns the object without the fields that the applier has dropped.
   *
   * @param last what the applier owned before
   * @param managers all managers, with the applier's new field set
   */
  static ObjectNode of(
      ObjectNode merged, StructShape shape, Writer writer, ManagerFields last, FieldManagers managers) {
    return last.fields().isEmpty() ? merged
        : new Pruning(new Version(writer.apiVersion(), shape, merged), writer.conversion()).pruned(last, managers);
  }

  /** Removes the applier's former fields, in the version it used then, and restores those that any manager owns. */
  private ObjectNode pruned(ManagerFields last, FieldManagers managers) {
    var former = version(last.apiVersion());
    var before = former.withNamedParents(last.fields());
    var owned = ownedByVersion(managers);
    var wanted = former.fieldsOf(former.without(before))
        .union(former.withNamedParents(owned.getOrDefault(former.apiVersion(), FieldSet.EMPTY)));
    for (var claim : owned.entrySet()) {
      if (!claim.getKey().equals(former.apiVersion())) {
        var other = version(claim.getKey());
        var otherFields = fieldsIn(other, former.only(wanted)).union(other.withNamedParents(claim.getValue()));
        wanted = wanted.union(fieldsIn(former, other.only(otherFields)));
      }
    }
    var dangling = former.present().difference(former.fieldsOf(former.only(wanted))).intersection(before);
    if (dangling.isEmpty() || former.apiVersion().equals(own.apiVersion())) {
      return own.without(dangling);
    }
    // Converting the result back would lose the fields that the former version lacks.
    var converted = conversion.convert(List.of(former.merged(), former.without(dangling)), own.apiVersion());
    var removed = own.fieldsOf(converted.getFirst()).difference(own.fieldsOf(converted.getLast()));
    return own.without(removed.difference(own.withNamedParents(owned.getOrDefault(own.apiVersion(), FieldSet.EMPTY))));
  }

  private Map<String, FieldSet> ownedByVersion(FieldManagers managers) {
    var owned = new LinkedHashMap<String, FieldSet>();
    for (var claim : managers.claims().values()) {
      boolean isOther = conversion.shape(claim.apiVersion()).isPresent();
      owned.merge(isOther ? claim.apiVersion() : own.apiVersion(), claim.fields(), FieldSet::union);
    }
    return owned;
  }

  private Version version(String apiVersion) {
    return conversion.shape(apiVersion)
        .map(shape -> new Version(apiVersion, shape, convert(own.merged(), apiVersion))).orElse(own);
  }

  /** Converts an object to the given version and returns its fields there. */
  private FieldSet fieldsIn(Version version, ObjectNode object) {
    return version.fieldsOf(convert(object, version.apiVersion()));
  }

  private ObjectNode convert(ObjectNode object, String apiVersion) {
    return conversion.convert(List.of(object), apiVersion).getFirst();
  }

  /** Adds a member for each field that has members below it: a struct is removed when all its fields are removed. */
  private static FieldSet withNamedParents(FieldSet set, FieldType type) {
    var entries = new ArrayList<Entry>(set.entries().size());
    for (var entry : set.entries()) {
      var named = entry.element() instanceof PathElement.Name(var name)
          ? entry.with(entry.member() || type.hasField(name), withNamedParents(entry.below(), type.member(name)))
          : entry.with(entry.member(), withNamedParents(entry.below(), type.item()));
      entries.add(named);
    }
    return FieldSet.of(entries);
  }
}
