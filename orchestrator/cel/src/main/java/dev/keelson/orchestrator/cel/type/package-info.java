/**
 * The types and maximum sizes of values in expressions, derived from schemas.
 *
 * <p>Start at {@link dev.keelson.orchestrator.cel.type.SchemaTypes}. The code runs on the thread that compiles an
 * expression.
 *
 * <p>Must not know: how expressions are evaluated.
 */
@NullMarked
package dev.keelson.orchestrator.cel.type;

import org.jspecify.annotations.NullMarked;
