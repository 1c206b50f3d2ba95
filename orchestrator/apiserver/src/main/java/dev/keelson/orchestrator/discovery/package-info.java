/**
 * Discovery: the documents under /api and /apis that list the served resources, separate and aggregated.
 *
 * <p>Start at {@link dev.keelson.orchestrator.discovery.DiscoveryHandler}. The documents are built on a request's
 * thread, once for each state of the registry, and then shared.
 *
 * <p>Must not know: objects, storage.
 */
@NullMarked
package dev.keelson.orchestrator.discovery;

import org.jspecify.annotations.NullMarked;
