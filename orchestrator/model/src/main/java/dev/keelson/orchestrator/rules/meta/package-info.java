/**
 * Checks of the types of meta/v1 that many kinds contain: metadata, label selectors and conditions.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.meta.Metadata}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: a kind by name.
 */
@NullMarked
package dev.keelson.orchestrator.rules.meta;

import org.jspecify.annotations.NullMarked;
