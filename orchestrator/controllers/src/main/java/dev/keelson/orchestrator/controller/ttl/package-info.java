/**
 * Deletes finished jobs after their time to live.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.ttl.TtlAfterFinishedController}. It runs on the workers of its
 * control loop, and has no state.
 *
 * <p>Must not know: how jobs run.
 */
@NullMarked
package dev.keelson.orchestrator.controller.ttl;

import org.jspecify.annotations.NullMarked;
