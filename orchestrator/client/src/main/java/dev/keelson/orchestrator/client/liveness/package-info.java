/**
 * Probes of a node's kernel, which servers and agents use to tell a dead machine from a slow one, and what
 * else they agree on about signs of life. No shared state.
 *
 * <p>Must not know: what follows from a result.
 */
@NullMarked
package dev.keelson.orchestrator.client.liveness;

import org.jspecify.annotations.NullMarked;
