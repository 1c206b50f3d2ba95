/**
 * Chooses the data that a restore gives a claim, says what it chose, and stops if the choice is not obvious. No choice
 * depends on a clock, on the answer of one node, or on a claim's name alone.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.restore.volume.ClaimRestorer} for one claim, and at
 * {@link dev.keelson.orchestrator.operations.restore.volume.MissingVolumes} for all. They run in the command's thread.
 *
 * <p>Must not know: flags and terminals, the steps of a transfer.
 */
@NullMarked
package dev.keelson.orchestrator.operations.restore.volume;

import org.jspecify.annotations.NullMarked;
