package dev.keelson.orchestrator.apply.typed;

import dev.keelson.orchestrator.apply.fieldpath.FieldSet;

/**
 * The differences between an old and a new object.
 *
 * @param written the fields that were added or changed
 */
public record Changes(FieldSet written, FieldSet removed) {
  public boolean isEmpty() {
    return written.isEmpty() && removed.isEmpty();
  }

  public Changes without(FieldSet fields) {
    return new Changes(written.without(fields), removed.without(fields));
  }
}
