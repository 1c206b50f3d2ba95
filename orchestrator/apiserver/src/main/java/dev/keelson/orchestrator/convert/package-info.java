/**
 * Converts objects between the versions of their kind.
 *
 * <p>Start at {@link dev.keelson.orchestrator.convert.Conversion}. All are stateless functions over JSON trees, which
 * run on the caller's thread.
 *
 * <p>Must not know: HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.convert;

import org.jspecify.annotations.NullMarked;
