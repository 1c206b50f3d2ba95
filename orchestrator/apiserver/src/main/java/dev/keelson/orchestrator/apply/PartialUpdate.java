package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.typed.Changes;
import dev.keelson.orchestrator.types.meta.v1.ManagedFieldsEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Does what {@link Update} does, but decodes only the entries that a write concerns. The others stay as they are
 * stored, and the writer's own only gets a new time if it has all the written fields already, as in a heartbeat.
 */
final class PartialUpdate {
  private PartialUpdate() {}

  /** Returns false, and leaves the object as it is, if entries must be merged, started, repaired or converted. */
  static boolean apply(
      ObjectNode object, List<ManagedFieldsEntry> entries, Changes changes, Writer writer, String now) {
    if (entries.isEmpty() || entries.size() >= Limits.UPDATERS_MAX) {
      return false;
    }
    var self = FieldManager.of(writer, Operation.UPDATE);
    var taken = changes.written().difference(UnmanagedFields.META);
    var lost = changes.written().difference(taken).union(changes.removed());
    var seen = new ArrayList<FieldManager>();
    var kept = new ArrayList<ManagedFieldsEntry>();
    var concerned = new ArrayList<ManagedFieldsEntry>();
    boolean renewed = false;
    for (var entry : entries) {
      var manager = Entries.manager(entry);
      var fields = entry.fieldsV1();
      if (manager.isEmpty() || seen.contains(manager.get()) || fields.isEmpty()
          || writer.conversion().shape(entry.apiVersion()).isPresent()) {
        return false;
      }
      seen.add(manager.get());
      boolean own = manager.get().equals(self) && !taken.isEmpty();
      if (FieldsV1.mayOverlap(fields, lost)) {
        concerned.add(entry);
      } else if (own && entry.hasTime() && FieldsV1.containsAll(fields, taken)) {
        kept.add(entry.shallowCopy().setTimeText(now));
        renewed = true;
      } else if (own || FieldsV1.mayOverlap(fields, taken)) {
        concerned.add(entry);
      } else {
        kept.add(entry);
      }
    }
    var managers = Entries.decode(concerned);
    if (managers.isEmpty()) {
      return false;
    }
    if (renewed) {
      managers.get().release(_ -> changes, Optional.empty());
    } else {
      new Update(managers.get(), now).update(_ -> changes, writer);
    }
    Entries.put(object, managers.get(), kept);
    return true;
  }
}
