/**
 * Serves the member's routes under {@code /keelson/v1/store/} on the API server, for the console and Prometheus.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.program.store.StorePages}. No state. Must not know: flags, what a value
 * means, the keys that encrypt values.
 */
@NullMarked
package dev.keelson.orchestrator.program.store;

import org.jspecify.annotations.NullMarked;
