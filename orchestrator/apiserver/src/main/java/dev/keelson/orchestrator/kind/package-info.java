/**
 * Everything that is specific to single kinds. {@link dev.keelson.orchestrator.kind.EveryKind} lists them all.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.kind.BuiltInKinds} for writes, and at {@link
 * dev.keelson.orchestrator.kind.BuiltInKind} for one kind. Functions over views, without state.
 *
 * <p>Must not know: HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.kind;

import org.jspecify.annotations.NullMarked;
