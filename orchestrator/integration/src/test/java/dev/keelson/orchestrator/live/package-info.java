/**
 * A whole API server with a store in memory, for tests of its clients.
 *
 * <p>Start at {@link dev.keelson.orchestrator.live.LiveApi}, which owns everything that it starts.
 *
 * <p>Must not know: what is tested.
 */
@NullMarked
package dev.keelson.orchestrator.live;

import org.jspecify.annotations.NullMarked;
