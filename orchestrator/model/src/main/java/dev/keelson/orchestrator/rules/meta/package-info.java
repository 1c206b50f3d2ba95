/**
 * Checks of the types of meta/v1 that many kinds contain: metadata, label selectors and conditions.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.rules.meta.Metadata}. No state.
 *
 * <p>Must not know: a kind by name.
 */
@NullMarked
package dev.keelson.orchestrator.rules.meta;

import org.jspecify.annotations.NullMarked;
