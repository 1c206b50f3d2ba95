/**
 * The servers' side of the data in local volumes: the catalog of backups, moves, restores and expansion.
 *
 * <p>Commands start a move or restore with {@link dev.keelson.orchestrator.operations.volume.Transfers}, and
 * {@link dev.keelson.orchestrator.operations.volume.TransferDriver} carries it out, with one worker per transfer, as
 * the pure {@code TransferPlan} decides. The state is in the API, so any server can continue.
 *
 * <p>Must not know backups of the store, the status, or how agents copy data.
 */
@NullMarked
package dev.keelson.orchestrator.operations.volume;

import org.jspecify.annotations.NullMarked;
