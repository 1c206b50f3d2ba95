/**
 * Serves the member's routes under {@code /keelson/v1/store/} on the API server, for the console and Prometheus.
 *
 * <p>Start at {@link dev.keelson.orchestrator.program.store.StoreEndpoints}. Stateless; runs on request threads.
 *
 * <p>Must not know: flags, what a value means, the keys that encrypt values.
 */
@NullMarked
package dev.keelson.orchestrator.program.store;

import org.jspecify.annotations.NullMarked;
