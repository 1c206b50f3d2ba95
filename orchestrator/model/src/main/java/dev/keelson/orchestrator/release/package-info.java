/**
 * The releases of Kubernetes whose API a server can present, and the features that each of them enables.
 *
 * <p>Start at {@link dev.keelson.orchestrator.release.Release}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: objects, storage, HTTP.
 */
@NullMarked
package dev.keelson.orchestrator.release;

import org.jspecify.annotations.NullMarked;
