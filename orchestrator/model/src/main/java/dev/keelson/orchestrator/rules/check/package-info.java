/**
 * The building blocks of validation: a value with its path and errors, and the checks that all kinds share.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.check.FieldValue}. The only state is the list of errors, which
 * belongs to the request.
 *
 * <p>Must not know: a kind by name, or the generated cursors, which depend on this package.
 */
@NullMarked
package dev.keelson.orchestrator.rules.check;

import org.jspecify.annotations.NullMarked;
