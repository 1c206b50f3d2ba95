/**
 * Custom resources: what their CRDs add to the registry, and how their schemas set defaults and validate.
 *
 * <p>Start at {@link dev.keelson.orchestrator.custom.CrdResources} and
 * {@link dev.keelson.orchestrator.custom.CustomKinds}. Everything runs on the caller's thread; the only shared state is
 * a cache of compiled schemas.
 *
 * <p>Must not know: HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.custom;

import org.jspecify.annotations.NullMarked;
