/**
 * Everything that is specific to single kinds. {@link dev.keelson.orchestrator.kind.KindCatalog} lists them all.
 *
 * <p>Start at {@link dev.keelson.orchestrator.kind.BuiltInKinds} for writes, and at
 * {@link dev.keelson.orchestrator.kind.BuiltInKind} for one kind. The package is stateless, and runs on the request's
 * thread.
 *
 * <p>Must not know: HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.kind;

import org.jspecify.annotations.NullMarked;
