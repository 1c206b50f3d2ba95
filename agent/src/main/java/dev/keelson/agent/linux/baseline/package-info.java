/**
 * Records the state of a machine before an agent changes it, so that {@code keelson reset} can tell what belongs to the
 * node from what others have created.
 *
 * <p>Start at {@link dev.keelson.agent.linux.baseline.Baseline}. It has no threads and no shared state.
 *
 * <p>Must not know: pods, the API.
 */
@NullMarked
package dev.keelson.agent.linux.baseline;

import org.jspecify.annotations.NullMarked;
