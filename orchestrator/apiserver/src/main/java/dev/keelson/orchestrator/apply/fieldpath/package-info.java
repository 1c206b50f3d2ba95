/**
 * Paths to the fields of an object, and sets of them.
 *
 * <p>Start at {@link dev.keelson.orchestrator.apply.fieldpath.FieldSet}. Reference: sigs.k8s.io/structured-merge-diff,
 * package fieldpath. Everything is immutable.
 *
 * <p>Must not know: schemas, field managers.
 */
@NullMarked
package dev.keelson.orchestrator.apply.fieldpath;

import org.jspecify.annotations.NullMarked;
