/**
 * Applies the objects of a manifest with server-side apply, records them in an inventory, and prunes them. Add-ons and
 * the manifests directory both use it. An object is deleted only if an inventory lists it and it has its owner's label.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.apply.Applier}. All state is in the cluster, and the code runs on
 * the caller's thread.
 *
 * <p>Must not know: where a manifest comes from, and when it is applied.
 */
@NullMarked
package dev.keelson.orchestrator.client.apply;

import org.jspecify.annotations.NullMarked;
