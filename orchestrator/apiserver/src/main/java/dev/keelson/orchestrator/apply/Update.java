package dev.keelson.orchestrator.apply;

import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.apply.typed.Changes;
import java.util.Optional;
import java.util.function.Function;

/** Updates the managers of fields after an ordinary write. */
record Update(FieldManagers managers, String now) {
  /** @param changes returns the changes as seen in a manager's apiVersion */
  void update(Function<String, Changes> changes, Writer writer) {
    managers.release(changes, Optional.empty());
    var taken = changes.apply(writer.apiVersion()).written().difference(UnmanagedFields.META);
    if (!taken.isEmpty()) {
      var manager = FieldManager.of(writer, Operation.UPDATE);
      var before = managers.of(manager).map(ManagerFields::fields).orElse(FieldSet.EMPTY);
      managers.put(manager, new ManagerFields(writer.apiVersion(), now, before.union(taken)));
    }
  }
}
