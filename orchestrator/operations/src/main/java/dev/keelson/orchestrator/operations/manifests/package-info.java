/**
 * Applies the manifests directory of a server. Each server applies its own files, and records each in an inventory of
 * its own. All servers read all inventories, so they agree on which copy of an object applies, and on when none is
 * left.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.manifests.ManifestWatcher}, whose worker owns all state.
 *
 * <p>Must not know: the store, and how the API server works.
 */
@NullMarked
package dev.keelson.orchestrator.operations.manifests;

import org.jspecify.annotations.NullMarked;
