/**
 * Validation of storage: volumes, claims, classes and drivers.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.storage.StorageRules}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: the kinds of other packages.
 */
@NullMarked
package dev.keelson.orchestrator.rules.storage;

import org.jspecify.annotations.NullMarked;
