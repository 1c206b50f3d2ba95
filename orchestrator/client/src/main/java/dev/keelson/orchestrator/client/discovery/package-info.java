/**
 * Finds out which resources a server has.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.discovery.Discovery}. Only
 * {@link dev.keelson.orchestrator.client.discovery.ScaleClient} has state, which any thread may use.
 *
 * <p>Must not know: individual kinds.
 */
@NullMarked
package dev.keelson.orchestrator.client.discovery;

import org.jspecify.annotations.NullMarked;
