/**
 * Server-side apply, and the record of field managers in {@code metadata.managedFields}.
 *
 * <p>Start at {@link dev.keelson.orchestrator.apply.ManagedFields}. An applier can set a field unless another manager
 * has it with a different value. A field that it no longer specifies is removed unless another manager has it. Objects
 * are compared, merged and pruned together with their schema, and every set of fields is a
 * {@link dev.keelson.orchestrator.apply.fieldpath.FieldSet}. References: KEP-555; sigs.k8s.io/structured-merge-diff
 * (fieldpath, typed, merge); apimachinery's managedfields. Everything runs on the request's thread.
 *
 * <p>Must not know: a kind by name, HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.apply;

import org.jspecify.annotations.NullMarked;
