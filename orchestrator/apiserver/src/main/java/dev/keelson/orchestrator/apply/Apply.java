package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.apply.typed.Comparison;
import dev.keelson.orchestrator.apply.typed.EmptyValues;
import dev.keelson.orchestrator.apply.typed.Extraction;
import dev.keelson.orchestrator.apply.typed.Merge;
import dev.keelson.orchestrator.apply.typed.Nulls;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.value.Trees;
import java.util.Optional;

/** Executes one server-side apply, on the request's thread. */
final class Apply {
  /** Owns the fields that an object had before managers were tracked (apimachinery's skipNonApplied). */
  private static final String BEFORE_FIRST_APPLY = "before-first-apply";

  private final ObjectNode live;
  private final ObjectNode desired;
  private final StructShape shape;
  private final Writer writer;
  private final String now;
  private final FieldManager self;
  private final FieldManagers managers;

  /** @param old an empty object when there is none */
  Apply(ObjectNode old, ObjectNode desired, StructShape shape, Writer writer, String now) {
    this.live = withoutManagedFields(old);
    this.desired = desired;
    this.shape = shape;
    this.writer = writer;
    this.now = now;
    self = FieldManager.of(writer, Operation.APPLY);
    managers = managers(old);
  }

  ObjectNode apply(boolean force, Release release) {
    var last = managers.of(self).orElse(new ManagerFields(writer.apiVersion(), "", FieldSet.EMPTY));
    var claimed = Extraction.of(desired, shape).without(writer.ignored());
    managers.put(self, new ManagerFields(writer.apiVersion(), last.time(), claimed));
    var merged = Merge.of(live, desired, shape);
    var pruned = Pruning.of(merged, shape, writer, last, managers);
    // Earlier releases leave a null, which the schema of a custom resource refuses.
    var result = release.atLeast(Release.V1_36) ? EmptyValues.restored(pruned, merged, desired, shape) : pruned;
    var object = Nulls.dropped(result, shape);
    // To Kubernetes, a null differs from an absent field, also inside an atomic list.
    boolean nullsCount = release.atLeast(Release.V1_34);
    var before = nullsCount ? live : Nulls.dropped(live, shape);
    var after = nullsCount ? result : object;
    var changes =
        new VersionedChanges(Comparison.of(before, after, shape).without(writer.ignored()), before, after, writer);
    var conflicts = new Conflicts(managers.conflicts(self, changes::in));
    if (!conflicts.isEmpty() && !force && !LastApplied.allows(conflicts, live, shape, writer)) {
      throw conflicts.refusal();
    }
    managers.release(changes::in, Optional.of(self));
    updateTimestamp(last, claimed.difference(UnmanagedFields.META), !Trees.same(before, after), release);
    LastApplied.renew(object, desired, writer);
    Entries.put(object, managers);
    return object.deepCopy();
  }

  /** Updates the entry's time if the apply changed the object or, before 1.34, the manager's fields. */
  private void updateTimestamp(ManagerFields last, FieldSet claimed, boolean changed, Release release) {
    var same = !changed && (release.atLeast(Release.V1_34)
        || (claimed.equals(last.fields()) && last.apiVersion().equals(writer.apiVersion())));
    managers.put(self, new ManagerFields(writer.apiVersion(), same ? last.time() : now, claimed));
  }

  private FieldManagers managers(ObjectNode old) {
    var decoded = Entries.decode(Entries.in(old)).orElseGet(FieldManagers::new);
    if (decoded.isEmpty() && !old.isEmpty()) {
      var changes = Comparison.of(JsonNodeFactory.instance.objectNode(), live, shape).without(writer.ignored());
      new Update(decoded, now)
          .update(_ -> changes, new Writer(BEFORE_FIRST_APPLY, writer.apiVersion(), writer.subresource()));
    }
    return decoded;
  }

  private static ObjectNode withoutManagedFields(ObjectNode object) {
    var copy = object.deepCopy();
    Entries.remove(copy);
    return copy;
  }
}
