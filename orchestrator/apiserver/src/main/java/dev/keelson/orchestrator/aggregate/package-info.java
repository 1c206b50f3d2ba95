/**
 * API aggregation: other servers that serve groups of this API.
 *
 * <p>Start at {@link dev.keelson.orchestrator.aggregate.Aggregator}. A watch of the APIServices updates it; a worker
 * checks whether the servers are available.
 *
 * <p>Must not know: what such a server serves.
 */
@NullMarked
package dev.keelson.orchestrator.aggregate;

import org.jspecify.annotations.NullMarked;
